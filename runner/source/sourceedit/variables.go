package sourceedit

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"isrgrade/runner/source/scan"
)

// This file replaces a variable or field by another. Types are unknown, so the type of a name is inferred from the way in
// which the program uses it.

// A reference is one use of a variable, with its fields and indexes, such as followers[i].leo.
type reference struct {
	span
	owner, name, index string // "followers[i].", "leo", and any indexes after the name
	statement          *statement
	usage              usage // 0 if this reference does not show it
}

func (r reference) text() string { return r.owner + r.name + r.index }

// A usage is the set of ways in which a program uses a name.
type usage int

const (
	usedAsNumber usage = 1 << iota
	usedAsCollection
	usedAsRecord
)

const index = `\[[^\[\]\n]*\]` // such as `[i + 1]`

var (
	indexPattern = lazy(index)
	// referencePattern has groups for the three parts of a reference, and for the name of a method that is called on it.
	// For example, it matches `followers[i].leo;` or `this.isr.add(`.
	referencePattern = lazy(`^((?:\w+(?:` + index + `|\.get\(BALANCED\))*(?:\.|->))*?)(get[A-Z]\w*\(\)|\w+)((?:` + index + `)*)(?:(?:\.|->)(\w+\(|(?:length|size)\b)|[^\w.\[-]|-[^>]|\.\.)`)
	// beforeNumberPattern matches code such as `a +` or `min(a,`.
	beforeNumberPattern = lazy(`(?:[-+<=]|[^-=]>|(?i:min|max)\((?:[^()]*,)?)\s*$`)
	// afterNumberPattern matches code such as `>= b` or `.saturating_sub(`.
	afterNumberPattern = lazy(`^(?:\s*[-+<>=]|\s*!=|\.(?:min|max|\w+_sub)\()`)
	// beforeCollectionPattern matches code such as `len(` or `for (int id :`.
	beforeCollectionPattern = lazy(`(?:\b(?:range|of|in)\s+&?|\blen\(|\bfor *\([^;?]*[^:]: *|\.\.\.)$`)
	// notBeforePattern and notAfterPattern match the text around a name that is declared, or is no variable.
	// notBeforePattern matches code such as `p->` or `long *`.
	notBeforePattern = lazy(`(?:[^.]\.|->|::|@|[\w@\]][*&]? +[*&]*)$`)
	// notAfterPattern matches code such as `(a)` or `:= 0`.
	notAfterPattern = lazy(`^(?:[(@]|![(\[]|::?|\s*(?::=|[-=]>)| +[A-Za-z_])`)
	// copyPattern matches code such as `this.isr = isr;` or `isr = new`.
	copyPattern = lazy(`^[\w.>-]+ *= *(?:new\b|[\w.>-]+;?$)`)
	// operatorWord matches code such as `return *`.
	operatorWord = lazy(`\b(?:return|if|else|range|of|in)\s+[*&]*$`)
	// loopHeadPattern matches code such as `while (a < b)` or `for (i = 0; i < n; i++`.
	loopHeadPattern = lazy(`^(?:while *\(BALANCED\)|while\b[^{]*|for\b[^{;]*;[^{;]*;[^{)]*)`)
	// recordPattern matches code such as `static record Fetch(`.
	recordPattern = lazy(`^[\w ]*\brecord +\w+ *[(@]`)
	// keywordPattern matches code such as `else`, `int64` or `Math`.
	keywordPattern = lazy(`^(?:if|else|for|while|in|of|as|range|return|break|continue|new|let|mut|const|var|auto|final|static|u?int\d*|long|bool(?:ean)?|[iu](?:\d+|size)|true|false|null|NULL|nil|undefined|_|[A-Z][a-z]+)$`)
)

func isKeyword(word string) bool { return keywordPattern().MatchString(word) }

// findReferences sets f.references and f.usages.
func (f *File) findReferences() {
	f.usages = map[string]usage{}
	for _, word := range wordPattern().FindAllStringIndex(f.code, -1) {
		at := word[0]
		before := f.code[max(at-80, strings.LastIndexByte(f.code[:at], '\n')):at]
		match := referencePattern().FindStringSubmatch(f.code[at:min(at+200, len(f.code))])
		if match == nil || notBeforePattern().MatchString(before) && !operatorWord().MatchString(before) || isKeyword(f.code[at:word[1]]) {
			continue
		}
		r := reference{owner: match[1], name: match[2], index: match[3], statement: f.statementAt(at)}
		r.span = span{at, at + len(r.text())}
		after := f.code[r.end:]
		if r.statement == nil || notAfterPattern().MatchString(after) && !strings.HasPrefix(after, " as ") {
			continue
		}
		if f.isDeclaration(r.statement) && at < r.statement.start+len(f.declarators(r.statement)) {
			continue
		}
		switch {
		case afterNumberPattern().MatchString(after) && !strings.HasPrefix(after, "->"):
			r.usage = usedAsNumber
		case match[4] != "" || beforeCollectionPattern().MatchString(before):
			r.usage = usedAsCollection
		case beforeNumberPattern().MatchString(before):
			r.usage = usedAsNumber
		}
		// An assignment in a constructor looks the same for a collection as for a number.
		if !copyPattern().MatchString(f.codeOf(r.statement.span)) {
			f.usages[r.usageKey()] |= r.usage
		} else {
			r.usage = 0
		}
		if root := f.code[at:word[1]]; r.owner == root+"." || r.owner == root+"->" {
			f.usages[root] |= usedAsRecord
		}
		f.references = append(f.references, r)
	}
}

// usageOf returns how the program uses the name of a reference. A name that is only copied or passed on is taken for a number if
// it suggests one.
func (f File) usageOf(r reference) usage {
	if f.usages[r.usageKey()] == 0 && f.quantities[r.name].IsNumber {
		return usedAsNumber
	}
	return f.usages[r.usageKey()]
}

// usageKey tells an array from its elements.
func (r reference) usageKey() string { return r.name + indexPattern().ReplaceAllString(r.index, "[]") }

// namesInScope returns the words that may name a variable at s: those in the heads of the enclosing blocks, in the earlier
// declarations of these blocks, and in the declarations of fields and global variables.
func (f File) namesInScope(s *statement) []string {
	names := []string{"this"}
	for ; s != nil; s = s.parent.owner {
		names = append(names, wordsOf(s.parent.head)...)
		for _, other := range s.parent.statements {
			isFunction := len(other.blocks) > 0 && other.blocks[0].isCode
			isGlobal := !s.parent.isCode || s.parent.owner == nil
			isRecord := recordPattern().MatchString(f.ownCode(other)) // its components are in scope only inside it
			switch {
			case isFunction || isRecord:
			case isGlobal && f.syntax.Literals == scan.C: // the parameters of a prototype are no variables
				names = append(names, variablesOf(parametersPattern().ReplaceAllString(f.ownCode(other), "$1"))...)
			case isGlobal || other.index < s.index && f.isDeclaration(other):
				names = append(names, variablesOf(f.ownCode(other))...)
			}
		}
	}
	return names
}

var parametersPattern = lazy(`(\w)\(BALANCED\)`) // such as the end of `void fetch(int i)`

var fieldPattern = lazy(`(?:\.|->)\w+`) // such as `.leo` or `->leo`

// variablesOf returns the words of code, except the names of fields.
func variablesOf(code string) []string { return wordsOf(fieldPattern().ReplaceAllString(code, "")) }

// otherVariables replaces each reference of a statement by the others that are in scope and are used in the same way. It
// returns the edits that have the given rank.
func (f File) otherVariables(s *statement, rank int) (edits []Edit) {
	own := f.ownCode(s)
	body := span{s.start + len(loopHeadPattern().FindString(own)), s.end} // many edits of a loop's head would make it endless
	// A variable has no value in its own initializer.
	if f.isDeclaration(s) {
		own = strings.TrimPrefix(own, f.declarators(s))
	}
	scope := slices.Concat(f.namesInScope(s), variablesOf(own))
	isUnknown := func(name string) bool { return !slices.Contains(scope, name) }
	for _, old := range f.references {
		used := cmp.Or(old.usage, f.usageOf(old))
		if !old.isInside(body) || codeStatement(old.statement) != s {
			continue
		}
		seen := map[string]bool{old.text(): true}
		for _, other := range f.references {
			if f.usageOf(other)&used == 0 || f.rankOf(old, other) != rank {
				continue
			}
			for _, text := range old.replacements(other) {
				if !seen[text] && !strings.Contains(text, "#") && !slices.ContainsFunc(variablesOf(text), isUnknown) {
					edits = append(edits, f.difference(old.start, old.end, text))
				}
				seen[text] = true
			}
		}
	}
	return edits
}

// replacements returns other as it is written and, if it has the same form as r, also with the owner and the index of r.
func (r reference) replacements(other reference) []string {
	isOwn := func(owner string) bool { return slices.Contains([]string{"", "this.", "this->", "self."}, owner) }
	if isOwn(r.owner) != isOwn(other.owner) || (r.index == "") != (other.index == "") || isOwn(r.owner) && r.owner != other.owner {
		return []string{other.text()}
	}
	return []string{other.text(), r.owner + other.name + r.index}
}

// codeStatement returns s or, if s is only a part of a literal, the statement that contains it.
func codeStatement(s *statement) *statement {
	for s != nil && !s.isCode() {
		s = s.parent.owner
	}
	return s
}

// A Quantity is a kind of value, such as a time. A variable is most easily mistaken for another of the same quantity.
type Quantity struct {
	Names                  *regexp.Regexp // matches the names that suggest it
	IsNumber, IsCollection bool
}

// findQuantities sets f.quantities. A name that suggests no quantity gets that of a name that it is compared with or assigned to.
func (f *File) findQuantities() {
	f.quantities = map[string]Quantity{}
	for _, r := range f.references {
		isSuggested := func(q Quantity) bool { return q.Names.MatchString(r.name) }
		if at := slices.IndexFunc(f.syntax.Quantities, isSuggested); at >= 0 {
			f.quantities[r.name] = f.syntax.Quantities[at]
		}
	}
	for i := 1; i < len(f.references); i++ {
		left, right := f.references[i-1], f.references[i]
		if left.end < right.start && strings.Trim(f.code[left.end:right.start], " <>=+-") == "" {
			f.quantities[left.name] = cmp.Or(f.quantities[left.name], f.quantities[right.name])
			f.quantities[right.name] = cmp.Or(f.quantities[right.name], f.quantities[left.name])
		}
	}
}

// rankOf returns how likely it is that old was written in place of other.
func (f File) rankOf(old, other reference) int {
	switch {
	case old.usage == usedAsCollection && f.quantities[other.name].IsCollection:
	case f.quantities[old.name].Names == nil || f.quantities[old.name] != f.quantities[other.name]:
		return RankUnlikely
	case strings.Count(f.code, old.name) == 1: // a misspelled field in JavaScript
		return RankLikely
	}
	return RankPossible
}
