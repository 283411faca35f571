package locate

import (
	"regexp"
	"slices"
	"strings"

	"isrgrade/grader/result"
)

var (
	token = regexp.MustCompile(`\w+|[<>=!]==?|[-+:|&]=|&&|\|\||\S`)

	// largestValue matches the ways to write the largest 64-bit number, some of which contain the name of a type.
	largestValue = regexp.MustCompile(`MaxInt64|Infinity|92233\d+|Long\.MAX_VALUE|64::MAX|<long long>::max`)

	// The following patterns classify the tokens that an edit removes or adds, which [changedTokens] joins with spaces.
	comparisonOperator = regexp.MustCompile(`^(?:[<>]=?|[=!]?==?|!=|is|is not|in|not in)$`)
	comparisonCall     = regexp.MustCompile(`\b(?:equals|includes|has) \(`)
	typeWord           = regexp.MustCompile(`\b(?:u?int(?:64)?|long|Long|[iu]64|Number|[as]toll|str)\b|^64$`)
	declarationWord    = regexp.MustCompile(`^(?::=|&|\*)$|^(?:let|const|var|auto|static|int|long|bool|boolean|ll|\w+_t)\b[\w ]*$`)
	name               = regexp.MustCompile(`^(?:[A-Za-z_]\w*|["']\w+["'])$`)
	loopWord           = regexp.MustCompile(`\b(?:break|continue)\b`)
	conditionWord      = regexp.MustCompile(`\b(?:if|elif|else|and|or|not)\b|&&|\|\|`)
	otherKeyword       = regexp.MustCompile(`^(?:of|in|return|[Tt]rue|[Ff]alse)$`)
)

// subjectOf says what kind of code an edit changes, such as a comparison or a type, as one of the Subject constants of package
// result. The arguments are the edited lines before and after the change. It returns "" if none of the constants fits.
func subjectOf(before, after string) string {
	lead, old, added := changedTokens(before, after)
	both := old + " " + added
	isName := func(text string) bool { return name.MatchString(text) && !otherKeyword.MatchString(text) }
	switch {
	case old == "else" && (added == "" || added == ";"), old == "elif" && added == "if":
		return result.SubjectElseRemoved
	case old == "" && added == "else", old == "if" && added == "elif":
		return result.SubjectElseAdded
	case old == ";" && added == "":
		return result.SubjectSemicolon
	case comparisonOperator.MatchString(old) && comparisonOperator.MatchString(added), comparisonCall.MatchString(added):
		return result.SubjectComparison
	case len(largestValue.FindAllString(after, -1)) > len(largestValue.FindAllString(before, -1)):
		return result.SubjectValue
	case old == "" && strings.Contains(added, "break"): // an inserted break ends a case of a switch, so SubjectLoop would be wrong
		return ""
	case typeWord.MatchString(added) && !slices.Equal(typeWord.FindAllString(old, -1), typeWord.FindAllString(added, -1)):
		return result.SubjectType
	case loopWord.MatchString(both):
		return result.SubjectLoop
	case conditionWord.MatchString(both) && added != "? ?": // an added ?? operator supplies a default, and is no condition
		return result.SubjectCondition
	case isName(old) && isName(added), old == "" && (added == "self ." || added == "this ."):
		return result.SubjectName
	case endsInHead(lead, "if", "elif"):
		return result.SubjectCondition
	case endsInHead(lead, "for", "while"):
		return result.SubjectLoop
	case declarationWord.MatchString(old) && (added == "" || added == "="), old == "" && declarationWord.MatchString(added):
		return result.SubjectDeclaration
	}
	return result.SubjectExpression
}

// changedTokens compares the text before and after an edit. It returns the unchanged tokens that precede the change (lead), the
// tokens that the edit removes (old), and those that it adds. The last two are joined by spaces.
func changedTokens(before, after string) (lead []string, old, added string) {
	a, b := token.FindAllString(before, -1), token.FindAllString(after, -1)
	for len(a) > 0 && len(b) > 0 && a[0] == b[0] {
		lead, a, b = append(lead, a[0]), a[1:], b[1:]
	}
	for len(a) > 0 && len(b) > 0 && a[len(a)-1] == b[len(b)-1] {
		a, b = a[:len(a)-1], b[:len(b)-1]
	}
	return lead, strings.Join(a, " "), strings.Join(b, " ")
}

// endsInHead reports whether the tokens end in the header of a statement, such as the condition of an if: after one of the
// keywords, but before the statement's body.
func endsInHead(tokens []string, keywords ...string) bool {
	at := slices.IndexFunc(tokens, func(t string) bool { return slices.Contains(keywords, t) })
	if at < 0 {
		return false
	}
	head, depth := tokens[at+1:], 0
	for _, t := range head {
		depth += strings.Count("([", t) - strings.Count(")]", t)
		if depth < 0 || depth == 0 && (t == "{" || t == "else" || t == ":" || t == ")" && head[0] == "(") {
			return false
		}
	}
	return true
}
