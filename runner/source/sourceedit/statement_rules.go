package sourceedit

import (
	"fmt"
	"slices"
	"strings"
)

// maxMove is the number of statements that a moved one may pass.
const maxMove = 5

// statementRules returns the edits that need to know the statements and blocks of a source.
func statementRules() []Rule {
	variables := func(rank int) Rule {
		return Rule{Rank: rank, IsBroad: true, edit: func(f File, s *statement) []Edit { return f.otherVariables(s, rank) }}
	}
	return []Rule{
		{Rank: RankPossible, Change: "remove", edit: File.removal},
		{Rank: RankPossible, Change: "move", edit: File.moves},
		{Rank: RankLikely, Change: "move", edit: File.moveOut},
		{Rank: RankPossible, Change: "move", edit: File.moveIn},
		{Rank: RankPossible, Change: "unwrap", edit: File.unwrap},
		{Rank: RankPossible, Change: "remove-test", edit: File.oneBranch},
		{Rank: RankPossible, Change: "move", edit: File.swapBranches},
		variables(RankLikely), variables(RankPossible), variables(RankUnlikely),
		{Rank: RankLastResort, edit: File.variablesForConstants},
	}
}

var (
	// ifPattern matches code such as `if (a)` or `else if a`.
	ifPattern = lazy(`^(?:else\s+)?if\b`)
	// bareIfPattern matches code such as `if (f(a) > b)`.
	bareIfPattern = lazy(`^if *\(BALANCED\)\s*`)
	elsePattern   = lazy(`\belse\b`)
	// letElsePattern matches code such as `let Some(f) = find(id) else`.
	letElsePattern = lazy(`^let\b[^{]*\belse$`)
	// bodyPattern matches code such as `while (a)`.
	bodyPattern = lazy(`^(?:if|else|for|while)\b`)
	// bareJumpPattern matches code such as `break;`.
	bareJumpPattern = lazy(`^(?:return|break|continue);?$`)
	// declaratorsPattern matches code such as `long a, b` or `for (int i =`.
	declaratorsPattern = lazy(`^(?:for\b.*?(?:[=;]|:\s|\s(?:in|of)\s)|(?:let \()?[^=(]*)`)
	// callPattern matches code such as `p->isr.add(`.
	callPattern = lazy(`^[\w.>:-]+\(`)
)

// isPlainIf reports whether a statement is an if without an else.
func (f File) isPlainIf(s *statement) bool {
	return ifPattern().MatchString(f.codeOf(s.span)) && !elsePattern().MatchString(f.ownCode(s))
}

// isMovable reports whether other statements may follow s. They may not follow a jump, or the value that ends a block in Rust.
func (f File) isMovable(s *statement) bool {
	return s != nil && !f.isJump(s) && (f.syntax.EndsAtNewline || strings.ContainsAny(f.code[s.end-1:s.end], ";}"))
}

// replace returns the edit that replaces a range of f.source, and is reported on the line of s.
func (f File) replace(s *statement, from, to int, text, note string) Edit {
	return Edit{From: from - 1, To: to - 1, Text: text, Line: f.lineOf(s.start), Note: note}
}

func (f File) lineOf(at int) int { return strings.Count(f.source[:at], "\n") }

// newLine returns a line break with the indentation of the line on which s begins.
func (f File) newLine(s *statement) string {
	line := f.source[strings.LastIndexByte(f.source[:s.start], '\n'):]
	return line[:len(line)-len(strings.TrimLeft(line[1:], " \t"))]
}

// withLines returns the range of s, extended to whole lines if it has them to itself.
func (f File) withLines(s *statement) span {
	start := len(strings.TrimRight(f.source[:s.start], " \t"))
	rest, _, _ := strings.Cut(f.source[s.end:], "\n")
	if after := strings.TrimSpace(rest); f.source[start-1] == '\n' && (after == "" || strings.HasPrefix(after, "//")) {
		return span{start, s.end + len(rest) + 1}
	}
	return s.span
}

// removal removes a simple statement, such as a debug print, or an if with its body, such as an early return.
func (f File) removal(s *statement) []Edit {
	code := f.codeOf(s.span)
	isSimple := f.isMovable(s) && !f.isDeclaration(s) && !compoundPattern().MatchString(code)
	if !isSimple && !f.isPlainIf(s) && !bareJumpPattern().MatchString(code) {
		return nil
	}
	// rustc would report the missing jump outside of the edit, which then cannot be told from the others of a schema.
	if letElsePattern().MatchString(s.parent.head) && s.neighbor(1) == nil {
		return nil
	}
	lines := f.withLines(s)
	return []Edit{f.replace(s, lines.start, lines.end, "", "")}
}

// moves moves a statement up or down, to just beyond each statement that it may depend on.
func (f File) moves(s *statement) (edits []Edit) {
	if !f.isMovable(s) {
		return nil
	}
	text := f.source[s.start:s.end]
	for other := s.neighbor(1); f.isMovable(other) && other.index-s.index <= maxMove && !f.declaresFor(s, other); other = other.neighbor(1) {
		if f.mayDepend(s, other) {
			passed := strings.TrimSpace(f.source[s.end:other.end])
			edits = append(edits, f.replace(s, s.start, other.end, passed+f.newLine(s)+text, fmt.Sprint("move below line ", f.lineOf(other.end))))
		}
	}
	for other := s.neighbor(-1); f.isMovable(other) && s.index-other.index <= maxMove && !f.declaresFor(other, s); other = other.neighbor(-1) {
		if f.mayDepend(s, other) {
			passed := f.source[other.start:s.neighbor(-1).end]
			edits = append(edits, f.replace(s, other.start, s.end, text+f.newLine(s)+passed, fmt.Sprint("move above line ", f.lineOf(other.start))))
		}
	}
	return edits
}

// declarators returns the start of a declaration or of a for loop, up to the first initializer.
func (f File) declarators(s *statement) string {
	return declaratorsPattern().FindString(f.codeOf(s.span))
}

// declaresFor reports whether s declares a name that user uses.
func (f File) declaresFor(s, user *statement) bool {
	declared, used := wordsOf(f.declarators(s)), variablesOf(f.codeOf(user.span))
	isLoop := slices.Contains(declared, "for") && user.isInside(s.span)
	return (isLoop || f.isDeclaration(s)) && slices.ContainsFunc(declared, func(name string) bool { return !isKeyword(name) && slices.Contains(used, name) })
}

// mayDepend reports whether the order of two statements may matter. That is so unless both are assignments without a call,
// and neither mentions the variable of the other.
func (f File) mayDepend(a, b *statement) bool {
	affects := func(s, other *statement) bool {
		code := f.codeOf(s.span)
		target, _, isAssignment := strings.Cut(code, "=")
		names := wordsOf(indexPattern().ReplaceAllString(target, ""))
		if !isAssignment || len(names) == 0 || compoundPattern().MatchString(code) || callPattern().MatchString(code) {
			return true
		}
		return slices.Contains(wordsOf(f.codeOf(other.span)), names[len(names)-1]) || !f.isDeclaration(s) && strings.Contains(f.codeOf(other.span), "(")
	}
	return affects(a, b) || affects(b, a)
}

// moveOut moves the statements from s to the end of a branch or a loop behind it.
func (f File) moveOut(s *statement) []Edit {
	owner, rest := s.parent.owner, s.parent.statements[s.index:]
	last := rest[len(rest)-1]
	if !bodyPattern().MatchString(s.parent.head) || !owner.isCode() || len(rest) > maxMove || s.index == 0 && f.isPlainIf(owner) || !f.isMovable(last) {
		return nil
	}
	group := &statement{span: span{s.start, last.end}}
	if f.declaresFor(owner, group) || slices.ContainsFunc(s.parent.statements[:s.index], func(other *statement) bool { return f.declaresFor(other, group) }) {
		return nil
	}
	moved := strings.ReplaceAll(f.source[s.start:last.end], f.newLine(s), f.newLine(owner))
	from, to := f.withLines(s).start, f.withLines(last).end
	if to > owner.end { // the block is not closed
		return nil
	}
	return []Edit{f.replace(s, from, owner.end, f.source[to:owner.end]+f.newLine(owner)+moved, fmt.Sprint("move out of its block, below line ", f.lineOf(owner.end)))}
}

// moveIn moves a statement to the end of the branch or loop before it, and adds the braces that an if may lack.
func (f File) moveIn(s *statement) []Edit {
	before := s.neighbor(-1)
	if before == nil || !bodyPattern().MatchString(f.codeOf(before.span)) || f.isDeclaration(s) || !f.isMovable(s) {
		return nil
	}
	ending := "    " + f.source[s.start:s.end] + f.newLine(before) + "}"
	note := fmt.Sprint("move into the block that ends on line ", f.lineOf(before.end))
	if body, ok := f.bareBody(before); ok {
		return []Edit{f.replace(s, body.start, s.end, "{ "+f.source[body.start:body.end]+f.newLine(before)+ending, note)}
	}
	if f.code[before.end-1] != '}' {
		return nil
	}
	return []Edit{f.replace(s, before.end-1, s.end, f.newLine(before)+ending, note)}
}

// swapBranches exchanges an if with its first else if.
func (f File) swapBranches(s *statement) []Edit {
	if len(s.blocks) < 2 || !ifPattern().MatchString(s.blocks[0].head) || !ifPattern().MatchString(s.blocks[1].head) || s.blocks[1].end >= s.end {
		return nil
	}
	firstEnd, secondEnd := s.blocks[0].end+1, s.blocks[1].end+1
	second := firstEnd + strings.Index(f.code[firstEnd:], "if")
	text := f.source[second:secondEnd] + f.source[firstEnd:second] + f.source[s.start:firstEnd]
	return []Edit{f.replace(s, s.start, secondEnd, text, fmt.Sprint("exchange with the branch on line ", f.lineOf(second)))}
}

// oneBranch replaces an if and its else, both with braces, with the block of either.
func (f File) oneBranch(s *statement) (edits []Edit) {
	if len(s.blocks) != 2 || !ifPattern().MatchString(s.blocks[0].head) || strings.TrimSpace(s.blocks[1].head) != "else" {
		return nil
	}
	for i, kept := range []string{"the code under it", "its else branch"} {
		block := f.source[s.blocks[i].start-1 : min(s.blocks[i].end+1, s.end)]
		edits = append(edits, f.replace(s, s.start, s.end, block, "remove this test, and keep only "+kept))
	}
	return edits
}

// bareBody returns the body of an if that has neither braces nor an else.
func (f File) bareBody(s *statement) (span, bool) {
	head := bareIfPattern().FindString(f.codeOf(s.span))
	return span{s.start + len(head), s.end}, head != "" && len(s.blocks) == 0 && f.isPlainIf(s)
}

// unwrap removes an if, and keeps its body.
func (f File) unwrap(s *statement) []Edit {
	body, ok := f.bareBody(s)
	if f.isPlainIf(s) && len(s.blocks) == 1 && len(s.blocks[0].statements) > 0 && s.blocks[0].end == s.end-1 {
		inner := s.blocks[0].statements
		body, ok = span{inner[0].start, inner[len(inner)-1].end}, f.isMovable(inner[len(inner)-1])
	}
	if !ok || jumpPattern().MatchString(f.codeOf(body)) {
		return nil
	}
	return []Edit{f.replace(s, s.start, s.end, f.source[body.start:body.end], "")}
}
