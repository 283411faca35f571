package cases

import (
	"bytes"
	"fmt"
	"strings"
)

// readReply reads a line of expected output, such as "> t=130 ...", and attaches it to the
// preceding command.
func (r *Reader) readReply(line []byte) {
	if len(r.problems) > 0 {
		return // the preceding line may not have been a command
	}
	// r.next holds the preceding command if r.pending is set. A verb Speaks if it can print a reply.
	if !r.pending || len(r.comments) > 0 || !r.model.Grammar.Verbs[r.next.Command.Verb].Speaks {
		verbs := r.replyingVerbs()
		r.fail("put it directly under a "+verbs, "the reply does not follow a %s", verbs)
		return
	}
	verb := r.model.Grammar.Verbs[r.next.Command.Verb]
	if maxLines := verb.MostLines; maxLines > 0 && len(r.next.Replies) >= maxLines {
		if maxLines == 1 {
			r.fail("keep one", "this %s has a second reply", verb.Name)
			return
		}
		r.fail(fmt.Sprintf("keep %d", maxLines), "this %s has too many replies", verb.Name)
		return
	}
	reply, found := bytes.CutPrefix(line, []byte("> "))
	if !found || len(bytes.TrimSpace(reply)) == 0 {
		r.fail(`write "> `+r.model.Grammar.Replies[0].Example+`"`, "the reply is empty or has no space after >")
		return
	}
	r.next.Replies = append(r.next.Replies, r.model.InDialect(string(reply))) // in the output format in use
}

// replyingVerbs names the commands that may have a reply.
func (r *Reader) replyingVerbs() string {
	var names []string
	for _, verb := range r.model.Grammar.Verbs {
		if verb.Speaks {
			names = append(names, verb.Name)
		}
	}
	return joinWords(names, "or")
}

// joinWords joins words: "a", "a or b", "a, b or c".
func joinWords(words []string, conjunction string) string {
	last := len(words) - 1
	if last < 1 {
		return strings.Join(words, "")
	}
	return strings.Join(words[:last], ", ") + " " + conjunction + " " + words[last]
}
