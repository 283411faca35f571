package sourceedit

import "slices"

// This file lists the edits that are tried on a wrong program in every language, to find its faulty line.
// Each undoes a common slip, such as < for <=. The patterns see a string as ### and the angle brackets of
// type arguments as @. OPERAND is a name or number with any fields, calls and indexes, ARGUMENT is one
// argument of a call, and BALANCED is text with balanced parentheses.

// The values of [Rule.Rank]: how likely it is that an edit fixes a program.
const (
	RankTypical = iota // the edit fixes a slip that the syntax of the language invites
	RankLikely
	RankPossible
	RankUnlikely
)

// comparedValue matches the right side of a comparison or of +=, and what follows it.
const comparedValue = `([^-<>=](?:[<>]=?|===?|\+=) *OPERAND)( *[;){&|?\n])`

// sharedRules returns the edits that are tried in all languages.
func sharedRules() []Rule {
	return slices.Concat(conditionRules(), operatorRules(), []Rule{
		// Exchange break, continue and return. Only a break under an if or else becomes continue, since
		// most others end a case of a switch.
		{Rank: RankLikely, Find: `(\b(?:if|else)\b[^\n{}]*(?:\{[^{}]*|\n[ \t]*)?)\bbreak\b`, With: []string{"${1}continue"}},
		{Rank: RankLikely, Find: `\breturn(;|[ \t]*\r?\n)`, With: []string{"continue$1"}},
		{Rank: RankPossible, Find: `\breturn(;|[ \t]*\r?\n)`, With: []string{"break$1"}},
		{Rank: RankPossible, Find: `\bcontinue\b`, With: []string{"break"}},
		{Rank: RankUnlikely, Find: `\b(?:continue|break)\b`, With: []string{"return"}},
		// Exchange min and max.
		{Rank: RankLikely, Find: `(\b|_)min(\(|_element|@)`, With: []string{"${1}max$2"}},
		{Rank: RankLikely, Find: `(\b|_)max(\(|_element|@)`, With: []string{"${1}min$2"}},
		{Rank: RankLikely, Find: `::(?:min|max)\)`, With: []string{"::min)", "::max)"}},
		// Change = to == in a condition, and == to = in a statement.
		{Rank: RankTypical, Find: `(\b(?:if|while) *\((?:[^\n;{]*(?:&&|\|\|))? *OPERAND *)=([^=>])`, With: []string{"$1==$2"}},
		{Rank: RankTypical, Find: `(\n[ \t]*OPERAND *)==([^=\n]*;)`, With: []string{"$1=$2"}},
		// Remove the semicolon in "if (x);".
		{Rank: RankTypical, Find: `(\b(?:if|for) *\(BALANCED\)) *;`, With: []string{"$1"}},
		// Swap the first two arguments of a call, or the second and the third.
		{Rank: RankUnlikely, Find: `([^;{}\n]*[=.(] *\w+\(|\n[ \t]*\w+\()(ARGUMENT), *(ARGUMENT)([,)])`, With: []string{"$1$3, $2$4"}},
		{Rank: RankUnlikely, Find: `(\w\(ARGUMENT, *)(OPERAND\??), *(OPERAND\??)([,)])`, With: []string{"$1$3, $2$4"}},
		{Rank: RankPossible, Find: `(= *[(\[{])(OPERAND), *(OPERAND)([)\]}])`, With: []string{"$1$3, $2$4"}}, // the same for a pair
		// Let a comparison only set a flag, or only clear it.
		{Rank: RankPossible, Find: `([\n;{)][ \t]*)(OPERAND) = ([^\n;{}?=]*[^-=\n][<>][^\n\r;{}?]*)([;\r\n])`, With: []string{"$1$2 = $2 || ($3)$4", "$1$2 = $2 && ($3)$4"}},
		// Exchange true and false.
		{Rank: RankPossible, Find: `\btrue\b`, With: []string{"false"}},
		{Rank: RankPossible, Find: `\bfalse\b`, With: []string{"true"}},
		// Remove a "+ 1" or "- 1".
		{Rank: RankLikely, Find: `([\w)\]]) *[-+] *1[nL]*\b([^.])`, With: []string{"$1$2"}},
		// Count the leader, or do not count it.
		{Rank: RankPossible, Find: `(\.(?:size|length|len|count)(?:\(\))?|\blen\(OPERAND\))( *[<>])`, With: []string{"$1 + 1$2", "$1 - 1$2"}},
		// Shift the start of a loop or a slice by one.
		{Rank: RankPossible, Find: `(\bfor\b[^\n;]*(?:=|\bin) *|(?:slice|skip)\(|\[)[02](;|\.\.|\)|:)`, With: []string{"${1}1$2"}},
		{Rank: RankPossible, Find: `(\bfor\b[^\n;]*(?:=|\bin) *|(?:slice|skip)\(|\[)1(;|\.\.|\)|:)`, With: []string{"${1}0$2", "${1}2$2"}},
		// Replace a small constant.
		{Rank: RankUnlikely, Find: `([=:(,\[] *)(?:-?1|2)([nL]*\b[^.])`, With: []string{"${1}0$2"}},
		{Rank: RankUnlikely, Find: `([=:(,\[] *)[02]([nL]*\b[^.])`, With: []string{"${1}1$2"}},
		// Replace a string literal that is a word in capitals, such as "NOT_LEADER", by another such literal of the source.
		{Rank: RankUnlikely, Find: `([^#])#{4,}([^#])`, With: []string{"$1<word>$2"}},
		// Add or subtract one after a comparison or a +=.
		{Rank: RankUnlikely, Find: comparedValue, With: []string{"$1 + 1$2", "$1 - 1$2"}},
	})
}

// elseRules returns the edits that remove or add the else before an if.
func (s Syntax) elseRules() []Rule {
	if s.EndsAtNewline && s.HasBareHeads { // Go needs a semicolon before an if, and allows none before an else
		return []Rule{
			{Rank: RankPossible, Find: `\} *else +if\b`, With: []string{"}; if"}},
			{Rank: RankPossible, Find: `\}\s*\n[ \t]*if\b`, With: []string{"} else if"}},
		}
	}
	return []Rule{
		{Rank: RankPossible, Find: `\belse +if\b`, With: []string{"if"}},
		{Rank: RankPossible, Find: `(\}\s*|\bif\b[^\n{]*;\s*\n[ \t]*)if\b`, With: []string{"${1}else if"}},
	}
}

// conditionRules returns the edits that add or correct a comparison with the high watermark, or remove a needless one.
func conditionRules() []Rule {
	const (
		assign = `(OPERAND *= *OPERAND;?)`
		before = `([\n;{)][ \t]*)`
		after  = `(?:;|([ \t\r]*\n))`
		isr    = `[\w.>\[\]-]*(?i:isr|sync)\w*(?:\[[^\]\n]*\])?`
		joins  = isr + `(?: *= *(?:true|1)|\.(?:add|insert|push|push_back)\(BALANCED\))`
	)
	return []Rule{
		{Rank: RankUnlikely, Fixes: "hw-decreases|hw-never-falls", Find: before + `(` + owner + watermark + `) *= *([A-Za-z][^;{}\r\n]*)` + after,
			With: []string{"${1}if ($3 > $2) { $2 = $3; }$4"}},
		{Rank: RankUnlikely, Fixes: "early-rejoin|no-early-join", Find: before + `(` + joins + `)` + after, With: []string{"${1}if (<offset> >= <hw>) { $2; }$3"}},
		{Rank: RankUnlikely, Fixes: "rejoin-at-leader-leo|joins-at-hw", Find: `(?:>=|==) *OPERAND([^\n;]*\s*` + joins + `)`, With: []string{">= <hw>$1"}},
		// Remove an if that guards an assignment with a comparison. This rule comes before the one that changes the
		// comparison to !=, which would fix the program too, but would suggest a useless condition to the student.
		{Rank: RankUnlikely, Fixes: "leo-never-back", Change: "unwrap",
			Find: `\bif *\(?OPERAND *[<>]=? *OPERAND\)?\s*(?:\{\s*` + assign + `\s*\}|` + assign + `)`, With: []string{"$1$2"}},
	}
}

func operatorRules() []Rule {
	// operator returns a rule that replaces the binary operator old, a regular expression, with each operator in
	// others. The pattern includes the characters on both sides, so that < does not match a part of << or <=.
	operator := func(rank int, old string, others ...string) Rule {
		rule := Rule{Rank: rank, Find: `([\w)\]#]\s*)` + old + `(\s*[\w(#*]|\s+[-!&])`}
		for _, text := range others {
			rule.With = append(rule.With, "${1}"+text+"${2}")
		}
		return rule
	}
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
		// Change + to -, except on lines with string literals, where + probably concatenates. The rules that follow
		// change - to +, and exchange the assignment operators =, += and -=.
		{Rank: RankPossible, Find: `(\n[^\n#]*[\w)\]] *)\+( *[\w(][^\n#]*\n)`, With: []string{"$1-$2"}},
		operator(RankPossible, "-", "+"),
		operator(RankPossible, `[-+]=`, "="),
		operator(RankPossible, `(?:-=|=\+)`, "+="),
		{Rank: RankUnlikely, Find: `(\n[ \t]*OPERAND *)=( *[\w(])`, With: []string{"$1+=$2"}},
		// Remove or add a negation.
		{Rank: RankPossible, Find: `([ (])!([\w(])`, With: []string{"$1$2"}},
		{Rank: RankUnlikely, Find: `(\bif *\(? *|&& *)(OPERAND *[){&|])`, With: []string{"$1!$2"}},
		// Remove the right or the left operand of && or ||.
		{Rank: RankPossible, Find: ` *(?:&&|\|\|)(?:[^()&|{};?\n]|\(BALANCED\))+?( *[)&|{;?])`, With: []string{"$1"}},
		{Rank: RankPossible, Find: `(\bif *\(|\bif +)(?:[^()&|{};\n]|\(BALANCED\))+(?:&&|\|\|) *`, With: []string{"$1"}},
	}
}
