package sourceedit

// sharedRules returns the edits of every language.
func sharedRules() []Rule {
	const (
		// A statement on one line that is neither a declaration nor a part of a longer statement.
		statement = `(?:(?:\*|\+\+|--)?OPERAND(?: *(?:[-+|&]?=[^=\n][^\n{};]*[\w)\]#]|\+\+|--))?|break|continue|return)`
		condition = `if\b[^\n{};]*`
	)
	return append(operatorRules(), []Rule{
		// Most other breaks end a case of a switch.
		{Rank: 1, Find: `(\b(?:if|else)\b[^\n{}]*(?:\{[^{}]*|\n[ \t]*)?)\bbreak\b`, With: []string{"${1}continue"}},
		{Rank: 1, Find: `\breturn(;|[ \t]*\r?\n)`, With: []string{"continue$1"}},
		{Rank: 2, Find: `\breturn(;|[ \t]*\r?\n)`, With: []string{"break$1"}},
		{Rank: 2, Find: `\bcontinue\b`, With: []string{"break"}},
		{Rank: 3, Find: `\b(?:continue|break)\b`, With: []string{"return"}},
		{Rank: 1, Find: `(\b|_)min(\(|_element|@)`, With: []string{"${1}max$2"}},
		{Rank: 1, Find: `(\b|_)max(\(|_element|@)`, With: []string{"${1}min$2"}},
		{Rank: 2, Find: `\belse +if\b`, With: []string{"if"}},
		{Rank: 2, Find: `(\}[ \t]*)if\b`, With: []string{"${1}else if"}},
		{Rank: 2, Find: `(\}\s*\n[ \t]*|\bif\b[^\n{]*;\s*\n[ \t]*)if\b`, With: []string{"${1}else if"}},
		{Rank: 0, Find: `(\b(?:if|while) *\((?:[^\n;{]*(?:&&|\|\|))? *OPERAND *)=([^=>])`, With: []string{"$1==$2"}},
		{Rank: 0, Find: `(\n[ \t]*OPERAND *)==([^=\n]*;)`, With: []string{"$1=$2"}},
		{Rank: 0, Find: `(\b(?:if|for) *\(BALANCED\)) *;`, With: []string{"$1"}},
		{Rank: 2, Removes: true, Find: `\n[ \t]*(?:` + condition + `\) *)?` + statement + `;?[ \t\r]*\n`, With: []string{"\n"}},
		{Rank: 2, Removes: true, Find: `\n[ \t]*` + condition + `\{[^{}]*\}[ \t\r]*\n`, With: []string{"\n"}},
		{Rank: 3, Find: `(\n[ \t]*` + statement + `;?[ \t\r]*)(\n[ \t]*` + statement + `;?[ \t\r]*)\n`, With: []string{"$2$1\n"}},
		{Rank: 3, Find: `([^;{}\n]*[=.(] *\w+\(|\n[ \t]*\w+\()(ARGUMENT), *(ARGUMENT)([,)])`, With: []string{"$1$3, $2$4"}},
		{Rank: 3, Find: `(\w\(ARGUMENT, *)(OPERAND), *(OPERAND)([,)])`, With: []string{"$1$3, $2$4"}},
		{Rank: 2, Find: `\btrue\b`, With: []string{"false"}},
		{Rank: 2, Find: `\bfalse\b`, With: []string{"true"}},
		{Rank: 1, Find: `([\w)\]]) *[-+] *1\b([^.])`, With: []string{"$1$2"}},
		{Rank: 2, Find: `(\bfor\b[^\n;]*(?:=|\bin) *|(?:slice|skip)\(|\[)[02](;|\.\.|\)|:)`, With: []string{"${1}1$2"}},
		{Rank: 2, Find: `(\bfor\b[^\n;]*(?:=|\bin) *|(?:slice|skip)\(|\[)1(;|\.\.|\)|:)`, With: []string{"${1}0$2", "${1}2$2"}},
		{Rank: 3, Find: `([=:(,\[] *)(?:-?1|2)\b([^.])`, With: []string{"${1}0$2"}},
		{Rank: 3, Find: `([=:(,\[] *)[02]\b([^.])`, With: []string{"${1}1$2"}},
		{Rank: 3, Find: `((?:[<>]=?|[=+]=) *OPERAND)( *[;){&|?\n])`, With: []string{"$1 + 1$2", "$1 - 1$2"}},
	}...)
}

func operatorRules() []Rule {
	// The patterns include the neighbors, so that < does not match a part of << or <=.
	operator := func(rank int, old string, with ...string) Rule {
		rule := Rule{Rank: rank, Find: `([\w)\]#]\s*)` + old + `(\s*[\w(#*]|\s+[-!&])`}
		for _, text := range with {
			rule.With = append(rule.With, "${1}"+text+"${2}")
		}
		return rule
	}
	return []Rule{
		operator(1, "<", "<="), operator(1, "<=", "<"), operator(1, ">", ">="), operator(1, ">=", ">"),
		operator(2, "<=?", ">", ">="), operator(2, ">=?", "<", "<="), operator(3, "[<>]=", "=="), operator(3, "[<>]", "!="),
		operator(2, "===?", "!=", ">="), operator(3, "===?", "<="), operator(2, "!==?", "=="),
		operator(1, "&&", "||"), operator(1, `\|\|`, "&&"),
		{Rank: 2, Find: `(\n[^\n#]*[\w)\]] *)\+( *[\w(][^\n#]*\n)`, With: []string{"$1-$2"}}, // not between strings
		operator(2, "-", "+"), operator(2, `[-+]=`, "="), operator(2, `(?:-=|=\+)`, "+="),
		{Rank: 3, Find: `(\n[ \t]*OPERAND *)=( *[\w(])`, With: []string{"$1+=$2"}},
		{Rank: 2, Find: `([ (])!([\w(])`, With: []string{"$1$2"}},
		{Rank: 3, Find: `(\bif *\(? *|&& *)(OPERAND *[){&|])`, With: []string{"$1!$2"}},
		{Rank: 2, Find: ` *(?:&&|\|\|)(?:[^()&|{};?\n]|\(BALANCED\))+?( *[)&|{;?])`, With: []string{"$1"}},
		{Rank: 2, Find: `(\bif *\(|\bif +)(?:[^()&|{};\n]|\(BALANCED\))+(?:&&|\|\|) *`, With: []string{"$1"}},
	}
}
