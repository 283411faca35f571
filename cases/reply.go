package cases

import (
	"bytes"
	"fmt"
	"slices"

	"isrgrade/internal/textfmt"
)

// readReply reads a line of expected output, such as "> t=130 ...", and attaches it to the
// preceding command.
func (r *Reader) readReply(line []byte) {
	if len(r.problems) > 0 {
		// After a problem, the preceding line may not have been read as a command, so the reply cannot be attached.
		return
	}
	// r.next holds the preceding command if r.pending is set. A verb Speaks if it can print a reply.
	if !r.pending || len(r.comments) > 0 || !r.model.Grammar.Verbs[r.next.Command.Verb].Speaks {
		verbs := r.replyingVerbs()
		r.fail("put it directly under a "+verbs, "the reply does not follow a %s", verbs)
		return
	}
	verb := r.model.Grammar.Verbs[r.next.Command.Verb]
	if maxLines := verb.MaxLines; maxLines > 0 && len(r.next.Replies) >= maxLines {
		if maxLines == 1 {
			r.fail("keep one", "this %s has a second reply", verb.Name)
			return
		}
		r.fail(fmt.Sprintf("keep %d", maxLines), "this %s has too many replies", verb.Name)
		return
	}
	reply := bytes.TrimSpace(line[1:])
	if len(reply) == 0 {
		r.fail("write it after the >, or delete the line", "the reply is empty")
		return
	}
	r.next.Replies = append(r.next.Replies, r.model.InDialect(string(reply))) // converted to the dialect, if one is in use
}

// explainUnmarkedReply is called for a line that could not be read as a command. If the line is a reply whose leading ">"
// was forgotten, it rewords the problem that was just recorded to say so.
func (r *Reader) explainUnmarkedReply(line string) {
	handout, translated := r.model.ReadReply(line)
	if !translated {
		handout = line
	}
	if _, isReply := r.model.Grammar.Fit(handout); isReply {
		last := r.problems[len(r.problems)-1]
		last.What, last.Want = fmt.Sprintf("%q is a reply, not a command", line), `a reply begins with ">", as in "> `+line+`"`
	}
}

// CheckReplies returns the first difference between the step's replies, if it has any, and the
// expected ones. Replies that differ only in letter case or spacing are replaced by the expected text.
func (s *Step) CheckReplies(file string, expected []string) Problems {
	if len(s.Replies) == 0 {
		return nil
	}
	for i := range min(len(s.Replies), len(expected)) {
		if s.Replies[i] != expected[i] && slices.EqualFunc(bytes.Fields(trimAroundSeparators([]byte(s.Replies[i]))), bytes.Fields(trimAroundSeparators([]byte(expected[i]))), bytes.EqualFold) {
			s.Replies[i] = expected[i]
		}
	}
	return compareReplies(file, s, expected)
}

// replyingVerbs names the commands that may have a reply.
func (r *Reader) replyingVerbs() string {
	var names []string
	for _, verb := range r.model.Grammar.Verbs {
		if verb.Speaks {
			names = append(names, verb.Name)
		}
	}
	return textfmt.JoinOr(names)
}
