package sourceedit

import (
	"regexp"
	"slices"
	"strings"
)

// This file lists the edits that are tried on a wrong program in every language, to find its faulty line.
// Each undoes a common slip, such as < for <=. [Rule.Find] explains the notation of the patterns.

// The values of [Rule.Rank]: how likely it is that an edit fixes a program.
const (
	RankTypical = iota // the edit fixes a slip that the syntax of the language invites
	RankLikely
	RankPossible
	RankUnlikely
	RankLastResort // the edit is tried only if all others have led to no line
)

// comparedValue matches the right side of a comparison or of +=, and what follows it, as in `a < b)`.
const comparedValue = `([^-<>=](?:[<>]=?|===?|\+=) *OPERAND)( *[;){&|?\n])`

// StraySemicolon matches the semicolon in `if (a);`. Its group is the head of the statement.
const StraySemicolon = `(\b(?:if|for) *\(BALANCED\)) *;`

// sharedRules returns the edits that are tried in all languages.
func sharedRules() []Rule {
	return slices.Concat(operatorRules(), []Rule{
		// Exchange break, continue and return. Only a break under an if or else becomes continue, since
		// most others end a case of a switch. `if (a) break;` becomes `if (a) continue;`.
		{Rank: RankLikely, Find: `(\b(?:if|else)\b[^\n{}]*(?:\{[^{}]*|\n *)?)\bbreak\b`, With: []string{"${1}continue"}},
		// `return;` becomes `continue;`.
		{Rank: RankLikely, Find: `\breturn(;| *\n)`, With: []string{"continue$1"}},
		// `return;` becomes `break;`.
		{Rank: RankPossible, Find: `\breturn(;| *\n)`, With: []string{"break$1"}},
		{Rank: RankPossible, Find: `\bcontinue\b`, With: []string{"break"}},
		{Rank: RankUnlikely, Find: `\b(?:continue|break)\b`, With: []string{"return"}},
		// Exchange min and max. `min(a, b)` becomes `max(a, b)`.
		{Rank: RankLikely, Find: `(\b|_)min(\(|_element|_by|@)`, With: []string{"${1}max$2"}},
		// `max_element(a, b)` becomes `min_element(a, b)`.
		{Rank: RankLikely, Find: `(\b|_)max(\(|_element|_by|@)`, With: []string{"${1}min$2"}},
		// `reduce(Math::min)` becomes `reduce(Math::max)`.
		{Rank: RankLikely, Find: `::(?:min|max)\)`, With: []string{"::min)", "::max)"}},
		// Filter all elements instead of stopping at the first mismatch. `take_while(f)` becomes `filter(f)`.
		{Rank: RankTypical, Find: `\b(?:take|skip|drop)(?:_w|W)hile\(`, With: []string{"filter("}},
		// Change a comparison of times. `!a.isBefore(b)` becomes `a.isAfter(b)`, as >= becomes >.
		{Rank: RankLikely, Find: `([ (])!?(OPERAND\.(?:is)?)(?:Before|After)\(`,
			With: []string{"$1${2}After(", "$1${2}Before(", "$1!${2}After(", "$1!${2}Before("}},
		// Change = to == in a condition, and == to = in a statement. `if (a = b)` becomes `if (a == b)`.
		{Rank: RankTypical, Find: `(\b(?:if|while) *\((?:[^\n;{]*(?:&&|\|\|))? *OPERAND *)=([^=>])`, With: []string{"$1==$2"}},
		// `a == b;` becomes `a = b;`.
		{Rank: RankTypical, Find: `(\n *OPERAND *)==([^=\n]*;)`, With: []string{"$1=$2"}},
		{Rank: RankTypical, Find: StraySemicolon, With: []string{"$1"}},
		// Swap two arguments of a call that are neighbors. `f(a, b)` becomes `f(b, a)`.
		{Rank: RankUnlikely, Find: `([^;{}\n]*[=.(] *\w+\(|\n *\w+\()(ARGUMENT), *(ARGUMENT)([,)])`, With: []string{"$1$3, $2$4"}},
		// `f(a, b, c)` becomes `f(a, c, b)`.
		{Rank: RankUnlikely, Find: `(, *)(OPERAND\??), *(OPERAND\??)((?:,ARGUMENT)*\))`, With: []string{"$1$3, $2$4"}},
		// The same for a pair: `p = (a, b)` becomes `p = (b, a)`.
		{Rank: RankPossible, Find: `(= *(?:Some\()?[(\[{])(OPERAND), *(OPERAND)([)\]}])`, With: []string{"$1$3, $2$4"}},
		// Let a comparison only set a flag, or only clear it. `late = a > b;` becomes `late = late || (a > b);`.
		{Rank: RankPossible, Find: `([\n;{)] *)(OPERAND) = ([^\n;{}?=]*[^-=\n][<>][^\n;{}?]*)([;\n])`, With: []string{"$1$2 = $2 || ($3)$4", "$1$2 = $2 && ($3)$4"}},
		// Exchange true and false.
		{Rank: RankPossible, Find: `\btrue\b`, With: []string{"false"}},
		{Rank: RankPossible, Find: `\bfalse\b`, With: []string{"true"}},
		// Remove a "+ 1" or "- 1". `n - 1;` becomes `n;`.
		{Rank: RankLikely, Find: `([\w)\]]) *[-+] *1[nL]*\b([^.])`, With: []string{"$1$2"}},
		// Count the leader, or do not count it. `isr.size() < n` becomes `isr.size() + 1 < n`.
		{Rank: RankPossible, Find: `(\.(?:size|length|len|count)(?:\(\))?|\b(?:len|s?size)\(OPERAND\))( *[<>])`,
			With: []string{"$1 + 1$2", "$1 - 1$2"}},
		// Shift the start of a loop or a slice by one. `for (i = 0;` becomes `for (i = 1;`.
		{Rank: RankPossible, Find: `(\bfor\b[^\n;]*(?:=|\bin) *|(?:slice|skip|drop)\(|\[)[02](;|\.\.|\)|:)`,
			With: []string{"${1}1$2"}},
		// `ids[1:]` becomes `ids[0:]`.
		{Rank: RankPossible, Find: `(\bfor\b[^\n;]*(?:=|\bin) *|(?:slice|skip|drop)\(|\[)1(;|\.\.|\)|:)`,
			With: []string{"${1}0$2", "${1}2$2"}},
		// Replace a small constant. `a = -1;` becomes `a = 0;`.
		{Rank: RankUnlikely, Find: `([=:(,\[] *)(?:-?1|2)([nL]*\b[^.])`, With: []string{"${1}0$2"}},
		// `a = 0;` becomes `a = 1;`.
		{Rank: RankUnlikely, Find: `([=:(,\[] *)[02]([nL]*\b[^.])`, With: []string{"${1}1$2"}},
		// Replace a string literal that is a word in capitals, such as "NOT_LEADER", by another such literal of the source.
		{Rank: RankUnlikely, Find: `([^#])#{4,}([^#])`, With: []string{"$1<word>$2"}, Fill: withWords},
		// Add or subtract one after a comparison or a +=. `if (a < b)` becomes `if (a < b + 1)`.
		{Rank: RankUnlikely, Find: comparedValue, With: []string{"$1 + 1$2", "$1 - 1$2"}},
	})
}

// elseRules returns the edits that remove or add the else before an if.
func (s Syntax) elseRules() []Rule {
	if s.EndsAtNewline && s.HasBareHeads { // Go needs a semicolon before an if, and allows none before an else
		return []Rule{
			// `} else if` becomes `}; if`.
			{Rank: RankPossible, Find: `\} *else +if\b`, With: []string{"}; if"}},
			// `if a {}\nif b {}` becomes `if a {} else if b {}`.
			{Rank: RankPossible, Find: `\}\s*\n *if\b`, With: []string{"} else if"}},
		}
	}
	return []Rule{
		// `else if` becomes `if`.
		{Rank: RankPossible, Find: `\belse +if\b`, With: []string{"if"}},
		// `if (a) {} if (b) {}` becomes `if (a) {} else if (b) {}`.
		{Rank: RankPossible, Find: `(\}\s*|\bif\b[^\n{]*;\s*\n *)if\b`, With: []string{"${1}else if"}},
	}
}

// operator returns a rule that replaces the binary operator old, a regular expression, with each operator in
// others. The pattern includes the characters on both sides, so that < does not match a part of << or <=.
func operator(rank int, old string, others ...string) Rule {
	rule := Rule{Rank: rank, Find: `([\w)\]#](?:! )?\s*)` + old + `(\s*[\w(#*]|\s+[-!&])`}
	for _, text := range others {
		rule.With = append(rule.With, "${1}"+text+"${2}")
	}
	return rule
}

func operatorRules() []Rule {
	return []Rule{
		// Replace a comparison or a logical operator.
		operator(RankLikely, "<", "<="),
		operator(RankLikely, "<=", "<"),
		operator(RankLikely, ">", ">="),
		operator(RankLikely, ">=", ">"),
		operator(RankPossible, "<=?", ">", ">="),
		operator(RankPossible, ">=?", "<", "<="),
		operator(RankUnlikely, "[<>]=", "=="),
		operator(RankUnlikely, "[<>]", "!="),
		operator(RankPossible, "===?", "!=", ">="),
		operator(RankUnlikely, "===?", "<="),
		operator(RankPossible, "!==?", "=="),
		operator(RankLikely, "&&", "||"),
		operator(RankLikely, `\|\|`, "&&"),
		// Change `a + b` to `a - b`, except on lines with string literals, where + probably concatenates.
		// The rules that follow change - to +, and exchange the assignment operators =, += and -=.
		{Rank: RankPossible, Find: `(\n[^\n#]*[\w)\]] *)\+( *[\w(][^\n#]*\n)`, With: []string{"$1-$2"}},
		operator(RankPossible, "-", "+"),
		operator(RankPossible, `[-+]=`, "="),
		operator(RankPossible, `(?:-=|=\+)`, "+="),
		// `leo = n` becomes `leo += n`.
		{Rank: RankUnlikely, Find: `(\n *(OPERAND) *)=( *[\w(])`, With: []string{"$1+=$3"}, Fill: withOrForFlag},
		// Remove or add a negation. `if (!a)` becomes `if (a)`.
		{Rank: RankPossible, Find: `([ (])!([\w(])`, With: []string{"$1$2"}},
		// `if (a)` becomes `if (!a)`.
		{Rank: RankUnlikely, Find: `(\bif *\(? *|&& *)(OPERAND *[){&|])`, With: []string{"$1!$2"}},
		// Remove the right or the left operand of && or ||. `if (a && b)` becomes `if (a)`.
		{Rank: RankPossible, Find: ` *(?:&&|\|\|)(?:[^()&|{};?\n]|\(BALANCED\))+?(\s*[)&|{;?])`, With: []string{"$1"}},
		// `if (a && b)` becomes `if (b)`.
		{Rank: RankPossible, Find: `(\bif *\(|\bif +|\bcase +)(?:[^()&|{};\n]|\(BALANCED\))+(?:&&|\|\|) *`,
			With: []string{"$1"}},
	}
}

// withOrForFlag is the [Rule.Fill] of the rule that turns = into +=. For a variable that gets a truth value somewhere,
// that may pass, but nobody would write it. So `in = ok` becomes `in = in || ok`.
func withOrForFlag(template string, m Match) []string {
	target, _, _ := strings.Cut(m.Code[m.Start:m.End], "=")
	name := regexp.MustCompile(`(\w+)(?:\[[^\]]*\])* *$`).FindStringSubmatch(target)
	if name == nil {
		return []string{template}
	}
	const truthValue = ` *(?:true\b|false\b|!|[^\n;,?{}()]*(?:[^-<>=\n][<>]=?[^<>]|[=!]=)[^\n;?]*[;\n])`
	if regexp.MustCompile(`\b` + name[1] + `(?:\[[^\]]*\])* *[=:]` + truthValue).MatchString(m.Code) {
		return []string{"$1= $2 ||$3"}
	}
	return []string{template}
}

// withBlank is a [Rule.Fill] for a match whose only literal must be one blank, such as " ".
func withBlank(template string, m Match) []string {
	if at := m.Start + strings.IndexByte(m.Code[m.Start:], '#'); m.Source[at+1] != ' ' {
		return nil
	}
	return []string{template}
}
