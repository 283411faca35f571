package sourceedit

// This file lists the small edits that fix each language's common slips. To find the faulty line of a wrong program,
// the grader tries them one by one, those with a lower Rank first.
//
// A rule replaces a match of Find with each template in With; [Rule] and [Syntax] describe the other fields. In Find, #
// stands for a byte of a string literal, @ for an angle bracket of type arguments, OPERAND for a name with any fields,
// calls and indexes, ARGUMENT for one argument of a call, and BALANCED for text with balanced parentheses.

// charLiteral matches a character literal, but not a lifetime of Rust.
const charLiteral = `'(?:\\[^\n][^'\n]*|[^'\\\n])'`

// These patterns match the raw string literals of C++ and Rust. Such a literal ends with the delimiter that opened it,
// which Go's regular expressions cannot express because they lack backreferences. The C++ pattern therefore accepts any
// closing delimiter, and the Rust pattern has one alternative for each number of # signs, up to three.
const (
	cxxRawString  = `\b(?:u8|[uUL])?R"(?s:\(.*?\)|[^\s()\\]{1,16}\(.*?\)[^\s()\\"]{1,16})"`
	rustRawString = `\b[bc]?r(?s:"[^"]*"|#".*?"#|##".*?"##|###".*?"###)`
)

// regexpLiteral matches a regular expression literal of JavaScript, such as /a[/]b/. As in that example, a slash inside
// a character class does not end the literal.
const regexpLiteral = `(?:\b(?:return|case|typeof|else)\s*|\B)/(?:\\.|` + characterClass + `|[^\s/*\\\[])(?:\\.|` + characterClass + `|[^/\\\n\[])*/`

const characterClass = `\[(?:\\.|[^\]\\\n])*\]`

// shadowing returns the rule that fixes an accidentally shadowed variable, by turning a declaration such as "int hw =
// 0" into an assignment. The argument is a pattern for the type or keyword that precedes the variable's name.
func shadowing(declaration string) Rule {
	return Rule{Find: `(\n[ \t]+|[{;:] +)` + declaration + ` +(\w+ *=[^=])`, With: []string{"$1$2"}, Shadows: true}
}

// missingBreak returns the rule that fixes an accidental fall-through in a switch, by adding a break before the next
// case label.
func missingBreak() Rule {
	const statement = `(?:=[^\n;]*|\)|\+\+);`
	return Rule{Find: `((?:` + statement + `)(?:\s*\})*)(\s*\n\s*(?:case\b[^\n]*|default *):)`, With: []string{"$1 break;$2"}}
}

// widerLimit returns the rule that replaces the largest 32-bit integer with a larger value, the text in with. The rule
// matches that integer as a decimal or hexadecimal literal, or as the pattern names, such as INT_MAX.
func widerLimit(names, with string) Rule {
	return Rule{Find: `\b(?:2147483647|0x7[fF]{7}|` + names + `)\b`, With: []string{with}, Widens: true}
}

// JavaScript returns the edits and the allowlist of JavaScript.
func JavaScript() *Syntax {
	return &Syntax{
		Allowlist:     javaScriptAllowlist(),
		EndsAtNewline: true,
		Literals:      `'(?:\\.|[^'\\\n])*'|(?s:` + "`(?:\\\\.|[^`\\\\])*`" + `)|` + regexpLiteral,
		Rules: []Rule{
			shadowing(`(?:let|const|var)`), missingBreak(),
			{Find: `(\bfor *\((?:\w+ +)?\w+ +)in\b`, With: []string{"${1}of"}},                    // for-in to for-of
			{Find: `\b(OPERAND) +in +(OPERAND)`, With: []string{"$2.includes($1)", "$2.has($1)"}}, // "in" to a test for membership
			{Find: `(\b(?:min|max|push)\()([A-Za-z_\[])`, With: []string{"$1...$2"}},              // spread the first argument
			{Find: `(\b(?:min|max)\(ARGUMENT, *)([A-Za-z_\[])`, With: []string{"$1...$2"}},        // spread the second argument
			{Find: `\.sort\(\)`, With: []string{".sort((a, b) => (a > b) - (a < b))"}},            // a comparator must not return a BigInt
			{Find: `\.map\(parseInt\)`, With: []string{".map(Number)", ".map(BigInt)"}},
			{Find: `(\.(?:length|size))\b`, With: []string{".size", ".length"}, Rank: 2},
			{Find: `(\.splice\(ARGUMENT)\)`, With: []string{"$1, 1)"}},                             // splice one element
			{Find: `(\.indexOf\(BALANCED\))( *[)&|?])`, With: []string{"$1 >= 0$2"}},               // compare an index that is used as a condition
			{Find: `(\n[ \t]*)([\w.]+)(\.(?:filter|concat|map)\()`, With: []string{"$1$2 = $2$3"}}, // assign a discarded result
			{Find: ` *(?:\| *0|>>>? *0)\b|~~`, With: []string{""}},                                 // drop a cast to 32 bits
			widerLimit(`2 *\*\* *31(?: *- *1)?`, "Infinity"),
			{Find: `\|\|`, With: []string{"??"}, Rank: 1},
			// Replace a test for truthiness with a comparison with null, because the former also treats the number 0 as
			// missing.
			{Find: `((?:\bif *\(|&&) *)(OPERAND)( *[)&])`, With: []string{"$1$2 != null$3"}, Rank: 1},
			{Find: `([ (])!(OPERAND)( *[)&|])`, With: []string{"$1$2 == null$3"}, Rank: 1},
			// Change === to == before a number, because a BigInt is never strictly equal to a Number.
			{Find: `([=!]=)=( *\d)`, With: []string{"$1$2"}, Rank: 1},
			{Find: `([=!]=)=`, With: []string{"$1"}, Rank: 2},                   // change any === to ==
			{Find: `(\bof +[\w.]+)\)`, With: []string{"$1.slice(1))"}, Rank: 2}, // skip the leader
			// Convert strings to numbers, first where a line is read.
			{Find: `([=(,:] *)(\w+\[\d\])( *[;,)\n])`, With: []string{"${1}Number($2)$3", "${1}BigInt($2)$3"}},
			{Find: `([=(,:] *)(\w+\[\w+\])( *[;,)\n])`, With: []string{"${1}Number($2)$3", "${1}BigInt($2)$3"}, Rank: 1},
			{Find: `(\.(?:slice|split|keys)\(BALANCED\))`, With: []string{"$1.map(Number)", "$1.map(BigInt)"}, Rank: 1},
			{Find: `([^=!<>]= *|[(,] *)([A-Za-z_][\w.]*)( *[;,)\n])`, With: []string{"${1}Number($2)$3", "${1}BigInt($2)$3"}, Rank: 3},
			{Find: `\b(?:Number|parseInt)\(`, With: []string{"BigInt("}, Rank: 1},
			{Find: comparedValue, With: []string{"$1 + 1n$2", "$1 - 1n$2"}, Rank: 3}, // a BigInt cannot be added to a Number
			// Copy an object instead of sharing it.
			{Find: `([^=!<>]= *|\.set\(\w+, *)([A-Za-z_][\w.]*)( *[;)\n])`, With: []string{"${1}structuredClone($2)$3"}, Rank: 2},
		},
	}
}

// Java returns the edits and the allowlist of Java.
func Java() *Syntax {
	return &Syntax{Literals: charLiteral, Allowlist: javaAllowlist(), Switch: javaSwitch(), Rules: []Rule{
		shadowing(`(?:int|long|boolean|var|[A-Z]\w*(?:@[^\n=]*@)?)`), missingBreak(),
		// Remove static from a field. The fields of the main class are usually static on purpose, so the first rule,
		// which is tried earlier, matches only the more deeply indented fields of nested classes.
		{Find: `(\n(?: {5,}|\t\t+)(?:\w+ +)?)static +([^\n(=;]+[=;])`, With: []string{"$1$2"}},
		{Find: `\bstatic +([^\n(=;]+[=;])`, With: []string{"$1"}, Rank: 2},
		// Compare objects with equals.
		{Find: `\b([A-Za-z]OPERAND|[a-z](?:\.OPERAND|\[\w+\])?) *== *([A-Za-z]\w*(?:\.OPERAND)?|#+)`, With: []string{"java.util.Objects.equals($1, $2)"}},
		{Find: `\b([A-Za-z]OPERAND|[a-z](?:\.OPERAND|\[\w+\])?) *!= *([A-Za-z]\w*(?:\.OPERAND)?|#+)`, With: []string{"!java.util.Objects.equals($1, $2)"}},
		{Find: `\.remove\((OPERAND)\)`, With: []string{".remove(Integer.valueOf($1))", ".remove(Long.valueOf($1))"}}, // remove by value, not by index
		{Find: `(\n[ \t]*)(\w+)( *= *\w+;)`, With: []string{"${1}this.$2$3"}, Rank: 3},                               // x = x to this.x = x
		// Copy a list before iterating over it or assigning it, instead of sharing it.
		{Find: `(\bfor *\([^:;\n]+: *|= *)([a-z][\w.]*(?:\(\))?)([);])`, With: []string{"${1}new java.util.ArrayList<>($2)$3"}, Rank: 3},
		{Find: `\bHash(Set|Map)@@`, With: []string{"java.util.LinkedHash$1<>", "java.util.Tree$1<>"}, Rank: 1}, // iterate in a fixed order
		// Use wider types.
		{Find: `\b(?:short|byte|float)\b`, With: []string{"long"}},
		{Find: `\(int\) *`, With: []string{""}, Widens: true},
		{Find: `\bint( +\w+ *= *)\(int\) *`, With: []string{"long$1"}, Widens: true},
		widerLimit(`Integer\.MAX_VALUE`, "Long.MAX_VALUE"),
		{Find: `\bInteger\.parseInt`, With: []string{"Long.parseLong"}, Widens: true},
		{Find: `\bint( +\w+ *= *)Integer\.parseInt`, With: []string{"long${1}Long.parseLong"}, Widens: true},
		{Find: `\bint( +\w+ *[=;,)])`, With: []string{"long$1"}, Widens: true, Rank: 1},
	}}
}

// Go returns the edits and the allowlist of Go.
func Go() *Syntax {
	return &Syntax{Literals: charLiteral + "|`[^`]*`", Allowlist: goAllowlist(), Switch: goSwitch(), EndsAtNewline: true, HasBareHeads: true, Rules: []Rule{
		{Find: `(\n[ \t]+|\{ +)(\w+(?:, *\w+)*) *:=`, With: []string{"$1$2 ="}, Shadows: true}, // := to =
		{Find: `(\nfunc \(\w+ +)(\w+\))`, With: []string{"$1*$2"}},                             // use a pointer receiver
		// Refer to an element instead of copying it.
		{Find: `(:= *)\*(\w)`, With: []string{"$1$2"}},
		{Find: `(\n[ \t]+\w+ *:= *)([\w.]+\[[^\]:\n]+\]\s*\n)`, With: []string{"$1&$2"}},
		{Find: `\bfor +_, *(\w+) *:= *range +(OPERAND) *\{`, Rank: 1, With: []string{"for index := range $2 { $1 := &$2[index];"}},
		{Find: `\bfor +([a-z]\w*), *(\w+) *:= *range +(OPERAND) *\{`, Rank: 1, With: []string{"for $1 := range $3 { $2 := &$3[$1];"}},
		{Find: `\bfor +(\w+ *:= *range\b)`, With: []string{"for _, $1"}, Rank: 1}, // range over values, not indexes
		// Use wider types.
		{Find: `\b(?:u?int(?:8|16|32)|uint(?:64)?|float32)\b`, With: []string{"int64", "int"}, Rank: 1},
		widerLimit(`1 *<< *31 *- *1`, "9223372036854775807"),
		// Replace the constant by name and not with a literal, because an unused import of math would not compile.
		{Find: `\bMaxInt32\b`, With: []string{"MaxInt64"}, Widens: true},
		{Find: `(\bParseInt\(ARGUMENT, *10, *)(?:8|16|32)`, With: []string{"${1}64"}},
	}}
}

// C returns the edits and the allowlist of C.
func C() *Syntax { return cEdits() }

// cEdits returns the edits and the allowlist that C and C++ share, with the given extra rules added.
func cEdits(extra ...Rule) *Syntax {
	return &Syntax{Literals: charLiteral + "|" + cxxRawString, Allowlist: cAllowlist(), Switch: cSwitch(), Rules: append(extra, []Rule{
		shadowing(`(?:(?:unsigned|long|int|bool|auto|ll|(?:std::)?\w+_t|[A-Z]\w*) *)+`), missingBreak(),
		{Find: `(\n[ \t]+)static +`, With: []string{"$1"}}, // drop static from a local variable
		// Use wider, signed types.
		{Find: `\b(?:unsigned +)?(?:short|float|u?int(?:8|16)_t)\b`, With: []string{"long long"}},
		{Find: `\b(?:unsigned(?: +(?:long|int))*|size_t|uint\d+_t|char)( +\w+ *[=;,)])`, With: []string{"long long$1"}, Rank: 2},
		widerLimit(`U?INT(?:32)?_MAX`, "9223372036854775807"),
		{Find: `\b(a|s)toi\(`, With: []string{"${1}toll("}, Widens: true},
		{Find: `\b(?:unsigned +)?(?:int|unsigned|u?int32_t)( +\w+ *[=;,)\[]|[@)])`, With: []string{"long long$1"}, Widens: true, Rank: 1},
	}...)}
}

// CXX returns the edits and the allowlist of C++.
func CXX() *Syntax {
	return cEdits(
		// Declare a reference instead of a copy.
		Rule{Find: `((?:\n[ \t]+|\bfor *\( *)(?:auto|[A-Z]\w*)) +((?:\w+|\[[\w, ]+\]) *(?::|= *OPERAND;))`, With: []string{"$1& $2"}},
		Rule{Find: `\bnumeric_limits@int@`, With: []string{"numeric_limits<long long>"}, Widens: true},
		// Pass by reference.
		Rule{Find: `([(,] *(?:[A-Z]\w*|[\w:]+@[^\n()]*@)) +(\w+ *[,)])`, With: []string{"$1& $2"}},
		Rule{Find: `([(,] *(?:long long|long|int|ll|int64_t)) +(\w+ *[,)])`, With: []string{"$1& $2"}, Rank: 3},
	)
}

// Rust returns the edits and the allowlist of Rust.
func Rust() *Syntax {
	return &Syntax{Literals: charLiteral + "|" + rustRawString, Allowlist: rustAllowlist(), Switch: rustSwitch(), HasBareHeads: true, Rules: []Rule{
		{Find: `(\n[ \t]+|\{ +)let +(?:mut +)?(\w+)(?:: *\w+)?( *=[^=])`, With: []string{"$1$2$3"}, Shadows: true}, // assign instead of declaring again
		// Change an element, not a copy of it.
		{Find: `\blet +mut +(\w+ *= *)([\w.]+\[[^\]\n]+\])(?:\.clone\(\))?;`, With: []string{"let $1&mut $2;"}},
		{Find: `\blet +mut +(\w+ *= *)\*?([\w.]+)(?:\.get(?:_mut)?\((BALANCED)\)(?:\.\w+\(\))+|\[(&\w+)\](?:\.clone\(\))?);`, With: []string{"let $1$2.get_mut($3$4).unwrap();"}},
		{Find: `\bfor +mut +(\w+ +in +[\w.]+?)(?:\.(?:clone|iter|cloned|copied)\(\))+`, With: []string{"for $1.iter_mut()"}},
		// Filter all elements instead of stopping at the first mismatch.
		{Find: `\.(?:take_while|skip_while)\(`, With: []string{".filter("}},
		// Exclude or include the end of a range.
		{Find: `\.\.=`, With: []string{".."}, Rank: 1},
		{Find: `(\w)\.\.(\w)`, With: []string{"$1..=$2"}, Rank: 2},
		// Use wider types.
		{Find: `\b[iu](?:8|16)\b|\bf32\b`, With: []string{"i64", "u64"}},
		widerLimit(`[iu]32::MAX`, "i64::MAX"),
		{Find: `\b([iu])32\b`, With: []string{"${1}64"}, Widens: true},
	}}
}
