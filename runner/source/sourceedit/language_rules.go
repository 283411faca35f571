package sourceedit

import "isrgrade/runner/source/scan"

// This file lists the small edits that fix each language's common slips. To find the faulty line of a wrong program,
// the grader tries them one by one, those with a lower Rank first. [Rule.Find] explains the notation of the patterns.

// shadowing returns the rule that fixes an accidentally shadowed variable, by turning a declaration such as "int hw =
// 0" into an assignment. The argument is a pattern for the type or keyword that precedes the variable's name.
func shadowing(declaration string) Rule {
	// In TypeScript, a type may follow the name.
	find := `(\n +|[{;:] +)` + declaration + ` +(\w+)(?:: *\w+)?( *=[^=])`
	return Rule{Find: find, With: []string{"$1$2$3"}, Shadows: true}
}

// missingBreak returns the rule that fixes an accidental fall-through in a switch, by adding a break before the next
// case label.
func missingBreak() Rule {
	const statement = `(?:=[^\n;]*|\)|\+\+);`
	// `f();\n case 2:` becomes `f(); break;\n case 2:`.
	return Rule{Find: `((?:` + statement + `)(?:\s*\})*)(\s*\n\s*(?:case\b[^\n]*|default *):)`, With: []string{"$1 break;$2"}}
}

// widerLimit returns the rule that replaces the largest 32-bit integer with a larger value, the text in with. The rule
// matches that integer as a decimal or hexadecimal literal, or as the pattern names, such as INT_MAX.
func widerLimit(names, with string) Rule {
	return Rule{Find: `\b(?:2[_']?147[_']?483[_']?647|0x7[fF]{7}|` + names + `)\b`, With: []string{with}, Widens: true}
}

// JavaScript returns the edits and the allowlist of JavaScript and TypeScript.
func JavaScript() *Syntax {
	return &Syntax{
		Allowlist:     javaScriptAllowlist(),
		EndsAtNewline: true,
		LoopCheck:     `typeof isrgradeLoop === "function" && isrgradeLoop()`,
		Literals:      scan.JavaScript,
		Rules: []Rule{
			shadowing(`(?:let|const|var)`), missingBreak(), missingZero(RankTypical), missingZero(RankLastResort),
			// `for (const id in isr)` becomes `for (const id of isr)`.
			{Find: `(\bfor *\((?:\w+ +)?\w+ +)in\b`, With: []string{"${1}of"}},
			// `id in isr` becomes `isr.includes(id)`.
			{Find: `\b(OPERAND) +in +(OPERAND)`, With: []string{"$2.includes($1)", "$2.has($1)"}},
			// `min(ends)` becomes `min(...ends)`.
			{Find: `(\b(?:min|max|push)\()([A-Za-z_\[])`, With: []string{"$1...$2"}},
			// `min(leo, ends)` becomes `min(leo, ...ends)`.
			{Find: `(\b(?:min|max)\(ARGUMENT, *)([A-Za-z_\[])`, With: []string{"$1...$2"}},
			// A comparator must not return a BigInt.
			{Find: `(\.(?:sort|toSorted))\(\)`, With: []string{"$1((a, b) => (a > b) - (a < b))"}},
			{Find: `\.map\((?:Number\.)?parseInt\)`, With: []string{".map(Number)", ".map(BigInt)"}},
			// `isr.length` becomes `isr.size`.
			{Find: `(\.(?:length|size))\b`, With: []string{".size", ".length"}, Rank: 2},
			// `isr.splice(i)` becomes `isr.splice(i, 1)`.
			{Find: `(\.(?:splice|toSpliced)\(ARGUMENT)\)`, With: []string{"$1, 1)"}},
			// `if (isr.indexOf(id))` becomes `if (isr.indexOf(id) >= 0)`.
			{Find: `(\.(?:indexOf|find(?:Last)?Index)\(BALANCED\))( *[)&|?])`, With: []string{"$1 >= 0$2"}},
			// `isr.filter(f)` becomes `isr = isr.filter(f)`.
			{Find: `(\n *)([\w.]+)(\.(?:filter|concat|map|with|to[A-Z]\w+ed|union|difference|intersection)\()`,
				With: []string{"$1$2 = $2$3"}},
			// Assign always, or under another condition. `a ??= b` becomes `a = b`.
			{Find: `(?:&&|\|\||\?\?)=`, With: []string{"=", "&&=", "||="}, Rank: 1},
			// `all.getOrInsert(id, n);` becomes `all.set(id, n);`.
			{Find: `(\n *[\w.]+)\.getOrInsert\(`, With: []string{"$1.set("}, Rank: 1},
			// Drop a cast to 32 bits: `n | 0` becomes `n`.
			{Find: ` *(?:\| *0|>>>? *0)\b|~~`, With: []string{""}},
			// `2 ** 31 - 1` becomes `Infinity`.
			widerLimit(`2 *\*\* *31(?: *- *1)?`, "Infinity"),
			// `a || b` becomes `a ?? b`.
			{Find: `\|\|`, With: []string{"??"}, Rank: 1},
			// Replace a test for truthiness with a comparison with null, because the former also treats the number 0 as
			// missing. `if (leo)` becomes `if (leo != null)`.
			{Find: `((?:\bif *\(|&&) *)(OPERAND)( *[)&])`, With: []string{"$1$2 != null$3"}, Rank: 1},
			// `if (!leo)` becomes `if (leo == null)`.
			{Find: `([ (])!(OPERAND)( *[)&|])`, With: []string{"$1$2 == null$3"}, Rank: 1},
			// Change === to == before a number, because a BigInt is never strictly equal to a Number.
			// `a === 0` becomes `a == 0`.
			{Find: `([=!]=)=( *\d)`, With: []string{"$1$2"}, Rank: 1},
			// `a === b` becomes `a == b`.
			{Find: `([=!]=)=`, With: []string{"$1"}, Rank: 2},
			// Skip the leader: `for (id of ids)` becomes `for (id of ids.slice(1))`.
			{Find: `(\bof +[\w.]+)\)`, With: []string{"$1.slice(1))"}, Rank: 2},
			// Convert strings to numbers, first where a line is read. `n = words[2];` becomes `n = Number(words[2]);`.
			{Find: `([=(,:] *)(\w+(?:\[\d\]|\.at\(-?\d\))!?)( *[;,)\n])`,
				With: []string{"${1}Number($2)$3", "${1}BigInt($2)$3"}},
			// `n = words[i];` becomes `n = Number(words[i]);`.
			{Find: `([=(,:] *)(\w+\[\w+\])( *[;,)\n])`, With: []string{"${1}Number($2)$3", "${1}BigInt($2)$3"}, Rank: 1},
			// `words.slice(1)` becomes `words.slice(1).map(Number)`.
			{Find: `(\.(?:slice|split|keys)\(BALANCED\))`, With: []string{"$1.map(Number)", "$1.map(BigInt)"}, Rank: 1},
			// `f(id)` becomes `f(Number(id))`.
			{Find: `([^=!<>]= *|[(,] *)([A-Za-z_][\w.]*)( *[;,)\n])`, With: []string{"${1}Number($2)$3", "${1}BigInt($2)$3"}, Rank: 3},
			// `parseInt(word)` becomes `BigInt(word)`.
			{Find: `\b(?:Number|(?:Number\.)?parseInt)\(`, With: []string{"BigInt("}, Rank: 1},
			// A BigInt cannot be added to a Number: `if (a < b)` becomes `if (a < b + 1n)`.
			{Find: comparedValue, With: []string{"$1 + 1n$2", "$1 - 1n$2"}, Rank: 3},
			// Copy an object instead of sharing it. `a = b;` becomes `a = structuredClone(b);`.
			{Find: `([^=!<>]= *|\.set\(\w+, *)([A-Za-z_][\w.]*)( *[;)\n])`, With: []string{"${1}structuredClone($2)$3"}, Rank: 2},
		},
	}
}

// Java returns the edits and the allowlist of Java.
func Java() *Syntax {
	return &Syntax{Literals: scan.Java, Allowlist: javaAllowlist(), Switch: javaSwitch(), BuildCost: 400, LoopCheck: "IsrgradeFILE.loop()", Rules: []Rule{
		shadowing(`(?:int|long|boolean|var|[A-Z]\w*(?:@[^\n=]*@)?)`), missingBreak(),
		// Remove static from a field. The fields of the main class are usually static on purpose, so the first rule,
		// which is tried earlier, matches only the fields of nested classes.
		{Find: `\bstatic +([^\n(=;]+[=;])`, With: []string{"$1"}, minDepth: 2},
		// `static long leo;` becomes `long leo;`.
		{Find: `\bstatic +([^\n(=;]+[=;])`, With: []string{"$1"}, Rank: 2},
		// Compare objects with equals. `a == b` becomes `java.util.Objects.equals(a, b)`.
		{Find: `\b([A-Za-z]OPERAND|[a-z](?:\.OPERAND|\[\w+\])?) *== *([A-Za-z]\w*(?:\.OPERAND)?|#+)`, With: []string{"java.util.Objects.equals($1, $2)"}},
		// `a != b` becomes `!java.util.Objects.equals(a, b)`.
		{Find: `\b([A-Za-z]OPERAND|[a-z](?:\.OPERAND|\[\w+\])?) *!= *([A-Za-z]\w*(?:\.OPERAND)?|#+)`, With: []string{"!java.util.Objects.equals($1, $2)"}},
		// Remove by value, not by index: `isr.remove(id)` becomes `isr.remove(Integer.valueOf(id))`.
		{Find: `\.remove\((OPERAND)\)`, With: []string{".remove(Integer.valueOf($1))", ".remove(Long.valueOf($1))"}},
		// `x = x;` becomes `this.x = x;`.
		{Find: `(\n *)(\w+)( *= *\w+;)`, With: []string{"${1}this.$2$3"}, Rank: 3},
		// Copy a list before iterating over it or assigning it, instead of sharing it.
		// `isr = ids;` becomes `isr = new java.util.ArrayList<>(ids);`.
		{Find: `(\bfor *\([^:;\n]+: *|= *)([a-z][\w.]*(?:\(\))?)([);])`, With: []string{"${1}new java.util.ArrayList<>($2)$3"}, Rank: 3},
		// Assign always. `all.putIfAbsent(id, n)` becomes `all.put(id, n)`.
		{Find: `\.putIfAbsent\(`, With: []string{".put("}, Rank: 1},
		// A record takes the place of a pair. `new Fetch(a, b, c)` becomes `new Fetch(a, c, b)`.
		{Find: `\bnew +[\w.]+\(ARGUMENT(?:,ARGUMENT)+\)`, With: []string{""}, Fill: withSwappedArguments, Rank: 2},
		// Iterate in a fixed order: `HashSet<>` becomes `java.util.TreeSet<>`.
		{Find: `\bHash(Set|Map)@@`, With: []string{"java.util.LinkedHash$1<>", "java.util.Tree$1<>"}, Rank: 1},
		// Use wider types.
		{Find: `\b(?:short|byte|float)\b`, With: []string{"long"}},
		// `(int) n` becomes `n`.
		{Find: `\(int\) *`, With: []string{""}, Widens: true},
		// `int a = (int) n` becomes `long a = n`.
		{Find: `\bint( +\w+ *= *)\(int\) *`, With: []string{"long$1"}, Widens: true},
		widerLimit(`Integer\.MAX_VALUE`, "Long.MAX_VALUE"),
		{Find: `\bInteger\.parseInt`, With: []string{"Long.parseLong"}, Widens: true},
		// `int a = Integer.parseInt` becomes `long a = Long.parseLong`.
		{Find: `\bint( +\w+ *= *)Integer\.parseInt`, With: []string{"long${1}Long.parseLong"}, Widens: true},
		// `int a;` becomes `long a;`, and `var a = 0;` becomes `long a = 0;`.
		{Find: `\bint( +\w+ *[=;,)])|\bvar( +\w+ *= *-?\d+ *;)`, With: []string{"long$1$2"}, Widens: true, Rank: 1},
	}}
}

// Go returns the edits and the allowlist of Go.
func Go() *Syntax {
	return &Syntax{Complement: "^", Literals: scan.Go, Allowlist: goAllowlist(), Switch: goSwitch(), BuildCost: 150, EndsAtNewline: true, HasBareHeads: true, Rules: []Rule{
		// `{ hw := low` becomes `{ hw = low`.
		{Find: `(\n +|\{ +)(\w+(?:, *\w+)*) *:=`, With: []string{"$1$2 ="}, Shadows: true},
		// `func (l leader)` becomes `func (l *leader)`.
		{Find: `(\nfunc \(\w+ +)(\w+\))`, With: []string{"$1*$2"}},
		// Refer to an element instead of copying it. `f := *p` becomes `f := p`.
		{Find: `(:= *)\*(\w)`, With: []string{"$1$2"}},
		// `f := all[i]` becomes `f := &all[i]`.
		{Find: `(\n +\w+ *:= *)([\w.]+\[[^\]:\n]+\]\s*\n)`, With: []string{"$1&$2"}},
		// `for _, f := range all {` becomes `for index := range all { f := &all[index];`.
		{Find: `\bfor +_, *(\w+) *:= *range +(OPERAND) *\{`, Rank: 1, With: []string{"for index := range $2 { $1 := &$2[index];"}},
		// `for i, f := range all {` becomes `for i := range all { f := &all[i];`.
		{Find: `\bfor +([a-z]\w*), *(\w+) *:= *range +(OPERAND) *\{`, Rank: 1, With: []string{"for $1 := range $3 { $2 := &$3[$1];"}},
		// Let the last word lose its line end. `strings.Split(line, " ")` becomes `strings.Fields(line)`.
		{Find: `\bstrings\.Split\((OPERAND), *###\)`, With: []string{"strings.Fields($1)"}, Fill: withBlank},
		// `for id := range ids` becomes `for _, id := range ids`.
		{Find: `\bfor +(\w+ *:= *range\b)`, With: []string{"for _, $1"}, Rank: 1},
		// `slices.Min(ends)` becomes `slices.Max(ends)`.
		{Find: `\.(?:Min|Max)((?:Func)?\()`, With: []string{".Min$1", ".Max$1"}, Rank: 1},
		// `slices.DeleteFunc(isr, f)` becomes `isr = slices.DeleteFunc(isr, f)`.
		{Find: `(\n *)(slices\.(?:Delete|Insert|Compact)\w*\(([\w.]+))`, With: []string{"$1$3 = $2"}},
		// Use wider types. `uint32` becomes `int64`.
		{Find: `\b(?:u?int(?:8|16|32)|uint(?:64)?|float32)\b`, With: []string{"int64", "int"}, Rank: 1},
		// `1<<31 - 1` becomes `9223372036854775807`.
		widerLimit(`1 *<< *31 *- *1`, "9223372036854775807"),
		// Replace the constant by name and not with a literal, because an unused import of math would not compile.
		{Find: `\bMaxInt32\b`, With: []string{"MaxInt64"}, Widens: true},
		// `ParseInt(word, 10, 32)` becomes `ParseInt(word, 10, 64)`.
		{Find: `(\bParseInt\(ARGUMENT, *10, *)(?:8|16|32)`, With: []string{"${1}64"}},
	}}
}

// C returns the edits and the allowlist of C.
func C() *Syntax {
	return &Syntax{Literals: scan.C, Allowlist: cAllowlist(), Switch: cSwitch(), BuildCost: 50, Rules: []Rule{
		shadowing(`(?:(?:unsigned|long|int|bool|auto|ll|(?:std::)?\w+_t|[A-Z]\w*) *)+`), missingBreak(),
		missingZero(RankTypical), missingZero(RankLastResort),
		// Let the last word lose its line end. `strtok(line, " ")` becomes `strtok(line, " \n")`.
		{Find: `(\bstrtok(?:_r)?\(OPERAND, *)###([,)])`, With: []string{`$1" \n"$2`}, Fill: withBlank},
		// Drop static from a local variable: `static int n;` becomes `int n;`.
		{Find: `(\n +)static +`, With: []string{"$1"}},
		// Use wider, signed types. `int16_t` becomes `long long`.
		{Find: `\b(?:unsigned +)?(?:short|float|u?int(?:8|16)_t)\b`, With: []string{"long long"}},
		// `size_t n;` becomes `long long n;`.
		{Find: `\b(?:unsigned(?: +(?:long|int))*|size_t|uint\d+_t|char)( +\w+ *[=;,)])`, With: []string{"long long$1"}, Rank: 2},
		widerLimit(`U?INT(?:32)?_MAX`, "9223372036854775807"),
		// `atoi(word)` becomes `atoll(word)`.
		{Find: `\b(a|s)toi\(`, With: []string{"${1}toll("}, Widens: true},
		// `int n;` becomes `long long n;`, and `auto n = 0;` becomes `long long n = 0;`.
		{Find: `\b(?:unsigned +)?(?:int|unsigned|u?int32_t)( +\w+ *[=;,)\[]|[@)])|\bauto( +\w+ *= *-?\d+ *;)`,
			With: []string{"long long$1$2"}, Widens: true, Rank: 1},
	}}
}

// CXX returns the edits and the allowlist of C++, which are those of C and some more edits.
func CXX() *Syntax {
	syntax := C()
	syntax.Rules = append([]Rule{
		// Declare a reference instead of a copy. `for (auto f : all)` becomes `for (auto& f : all)`.
		{Find: `((?:\n +|\bfor *\( *)(?:auto|[A-Z]\w*)) +((?:\w+|\[[\w, ]+\]) *(?::|= *\*?OPERAND;))`,
			With: []string{"$1& $2"}},
		// `numeric_limits<int>` becomes `numeric_limits<long long>`.
		{Find: `\bnumeric_limits@int@`, With: []string{"numeric_limits<long long>"}, Widens: true},
		// Assign always. `all.try_emplace(id, n);` becomes `all.insert_or_assign(id, n);`.
		{Find: `\.(?:try_)?emplace(\(ARGUMENT,ARGUMENT\);)`, With: []string{".insert_or_assign$1"}, Rank: 1},
		// Pass by reference. `void f(State s)` becomes `void f(State& s)`.
		{Find: `([(,] *(?:[A-Z]\w*|[\w:]+@[^\n()]*@)) +(\w+ *[,)])`, With: []string{"$1& $2"}},
		// `void f(long hw)` becomes `void f(long& hw)`.
		{Find: `([(,] *(?:long long|long|int|ll|int64_t)) +(\w+ *[,)])`, With: []string{"$1& $2"}, Rank: 3},
	}, syntax.Rules...)
	syntax.BuildCost, syntax.HasSlowErrors = 800, true
	return syntax
}

// Rust returns the edits and the allowlist of Rust.
func Rust() *Syntax {
	return &Syntax{Complement: "!", Literals: scan.Rust, Allowlist: rustAllowlist(), Switch: rustSwitch(), BuildCost: 250, HasBareHeads: true, Rules: []Rule{
		// `{ let hw = low;` becomes `{ hw = low;`.
		{Find: `(\n +|\{ +)let +(?:mut +)?(\w+)(?:: *\w+)?( *=[^=])`, With: []string{"$1$2$3"}, Shadows: true},
		// Change an element, not a copy of it. `let mut f = all[i].clone();` becomes `let f = &mut all[i];`.
		{Find: `\blet +mut +(\w+ *= *)([\w.]+\[[^\]\n]+\])(?:\.clone\(\))?;`, With: []string{"let $1&mut $2;"}},
		// `let mut f = all[&id];` becomes `let f = all.get_mut(&id).unwrap();`.
		{Find: `\blet +mut +(\w+ *= *)\*?([\w.]+)(?:\.get(?:_mut)?\((BALANCED)\)(?:\.\w+\(\))+|\[(&\w+)\](?:\.clone\(\))?);`, With: []string{"let $1$2.get_mut($3$4).unwrap();"}},
		// `for mut f in all.clone()` becomes `for f in all.iter_mut()`.
		{Find: `\bfor +mut +(\w+ +in +[\w.]+?)(?:\.(?:clone|iter|cloned|copied)\(\))+`, With: []string{"for $1.iter_mut()"}},
		// Assign always. `last.get_or_insert(n);` becomes `last = Some(n);`.
		{Find: `\.get_or_insert(\(BALANCED\);)`, With: []string{" = Some$1"}, Rank: 1},
		// `all.entry(id).or_insert(n);` becomes `all.insert(id, n);`.
		{Find: `\.entry\((ARGUMENT)\)\s*\.or_insert\((BALANCED\);)`, With: []string{".insert($1, $2"}, Rank: 1},
		// Let the last word lose its line end. `line.split(' ')` becomes `line.split_whitespace()`.
		{Find: `\.split\(###\)`, With: []string{".split_whitespace()"}, Fill: withBlank},
		// Exclude or include the end of a range. `0..=n` becomes `0..n`.
		{Find: `\.\.=`, With: []string{".."}, Rank: 1},
		// `0..n` becomes `0..=n`.
		{Find: `(\w)\.\.(\w)`, With: []string{"$1..=$2"}, Rank: 2},
		// Use wider types. `i16` becomes `i64`.
		{Find: `\b[iu](?:8|16)\b|\bf32\b`, With: []string{"i64", "u64"}},
		widerLimit(`[iu]32::MAX`, "i64::MAX"),
		// `u32` becomes `u64`.
		{Find: `\b([iu])32\b`, With: []string{"${1}64"}, Widens: true},
	}}
}
