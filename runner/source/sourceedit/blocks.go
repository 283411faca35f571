package sourceedit

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"isrgrade/runner/source/scan"
)

// This file finds the blocks and statements of a masked source by matching braces. It knows no grammar, and so can be wrong
// about unusual code. That costs only edits that do not compile.

// A block is the text between two braces, or a whole file.
type block struct {
	span
	owner      *statement // the statement that contains the block; nil for a file
	head       string     // the text that leads to the opening brace, such as "if (a)" or "else"
	isCode     bool       // the block holds statements to execute, unlike the body of a class or a literal
	statements []*statement
}

// A statement is a statement with all its branches or, outside code, a declaration.
type statement struct {
	span
	parent  *block
	index   int  // the position in parent.statements
	isLabel bool // the label of a case in a switch
	blocks  []*block
}

func lazy(pattern string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(expand(pattern)) })
}

var (
	// labelPattern matches code such as `case 1: f();` or `default -> f();`.
	labelPattern = lazy(`^(?:case\b(?:::|[^:;{\n])*?|default *|public|private|protected)(?::[^:]|->\s)`)
	// compoundPattern matches code such as `if (a)` or `outer: for`.
	compoundPattern = lazy(`^(?:'?\w+:\s+)?(?:\{|(?:if|for|while|switch|try|do|loop|match|synchronized|function|async function|class|fn)\b)`)
	// branchPattern matches code such as `else {`.
	branchPattern = lazy(`^\s*(?:else|catch|finally)\b`)
	// continuedPattern matches code such as `.map(f)` or `&& b`.
	continuedPattern = lazy(`^\s*(?:[.?:{]|&&|\|\||[-+*] )`)
	// bodyNextPattern matches code such as `if (a)` or `else`.
	bodyNextPattern = lazy(`(?:\b(?:if|for|while) *\(BALANCED\)|\belse)$`)
	// typeHeadPattern matches code such as `class Leader`, `new Comparator()` or `match command`.
	typeHeadPattern = lazy(`\b(?:match\s[^=]|record \w+ *[(@])|\bnew [\w.@, ]+\(BALANCED\)$|\b(?:class|struct|interface|impl|enum)\b[^()]*$`)
	// codeHeadPattern matches code such as `void f() const`, `f(): void`, `x =>` or `for i in ids`.
	codeHeadPattern = lazy(`(?:\)(?:\s*(?:const|noexcept|override|mutable|(?:throws|->)[^=]*))*|\): *\w[^=(]*|` +
		`[-=]>|\||\b(?:else|try|do|finally|loop))$|\b(?:if|for|while|switch|fn|func)\b`)
	// goLiteralPattern matches code such as `[]int` or `map[int]*follower`.
	goLiteralPattern = lazy(`\][\w.*]+$`)
)

// macroPattern matches the definition of a function-like macro, such as `#define BIT(i) (1u << (i))`, with its
// continuation lines.
var macroPattern = lazy(`(?m)^ *# *define +\w+\((?:[^\n]*\\\r?\n)*[^\n]*`)

// withoutMacros returns code with blanks for its function-like macros. Their parameters are no variables of the code
// that follows, and a schema cannot copy their statements, because a line break ends a macro.
func (s Syntax) withoutMacros(code string) string {
	if s.Literals != scan.C {
		return code
	}
	return macroPattern().ReplaceAllStringFunc(code, func(text string) string { return strings.Repeat(" ", len(text)) })
}

type blockParser struct {
	Syntax
	code string
	at   int
}

// parseBlock reads statements up to the closing brace of b, or the end of the file.
func (p *blockParser) parseBlock(b *block) {
	b.start = p.at
	for {
		p.at = len(p.code) - len(strings.TrimLeft(p.code[p.at:], " \t\r\n;"))
		if p.at == len(p.code) || p.code[p.at] == '}' {
			b.end = p.at
			return
		}
		s := &statement{start: p.at, parent: b, index: len(b.statements)}
		b.statements = append(b.statements, s)
		if label := labelPattern().FindString(p.code[p.at:]); label != "" {
			p.at += len(label) - 1
			s.isLabel = true
			b.isCode = b.isCode && !strings.Contains(label, "->") // no if statement may follow Java's arrow
		} else {
			p.parseStatement(s)
		}
		s.end = len(strings.TrimRight(p.code[:p.at], " \t\r\n"))
	}
}

func (p *blockParser) parseStatement(s *statement) {
	isCompound := compoundPattern().MatchString(p.code[s.start:])
	heads := []int{s.start} // for each open parenthesis, where the head of a block would begin
	for p.at < len(p.code) && p.code[p.at] != '}' {
		char, ends := p.code[p.at], false
		p.at++
		switch last := len(heads) - 1; char {
		case '(', '[':
			heads = append(heads, p.at)
		case ')', ']':
			heads = heads[:max(1, last)]
		case '{':
			head := p.code[heads[last] : p.at-1]
			isLiteral := goLiteralPattern().MatchString(head)
			inner := &block{owner: s, head: strings.TrimSpace(head)}
			inner.isCode = !isLiteral && holdsCode(inner)
			s.blocks = append(s.blocks, inner)
			p.parseBlock(inner)
			p.at = min(p.at+1, len(p.code))
			if !isLiteral {
				heads[last] = p.at
				ends = (isCompound || !s.parent.isCode) && inner.head != "do"
			}
		case ';':
			ends = !isCompound || !p.HasBareHeads
		case '\n':
			ends = p.EndsAtNewline && p.endsLine(s)
		}
		if ends && len(heads) == 1 && !branchPattern().MatchString(p.code[p.at:]) {
			return
		}
	}
}

// endsLine reports whether the line that was just read ends a statement, in a language that needs no semicolons.
func (p *blockParser) endsLine(s *statement) bool {
	text := strings.TrimSpace(p.code[s.start:p.at])
	line := text[strings.LastIndexByte(text, '\n')+1:]
	endsInOperator := strings.TrimRight(line, "+-*/=<>&|,.?:") != line && !strings.HasSuffix(line, "++") && !strings.HasSuffix(line, "--")
	return !endsInOperator && !continuedPattern().MatchString(p.code[p.at:]) && !bodyNextPattern().MatchString(line)
}

func holdsCode(b *block) bool {
	if s := b.owner; b.head == "" {
		return s.parent.isCode || s.index > 0 && s.parent.statements[s.index-1].isLabel
	}
	return codeHeadPattern().MatchString(b.head) && !typeHeadPattern().MatchString(b.head)
}

// appendStatements appends the statements of b and of all blocks in it, each before those that it contains.
func (b *block) appendStatements(all []*statement) []*statement {
	for _, s := range b.statements {
		all = append(all, s)
		for _, inner := range s.blocks {
			all = inner.appendStatements(all)
		}
	}
	return all
}

func (s *statement) isCode() bool { return s.parent.isCode && !s.isLabel }

// neighbor returns the next (1) or previous (-1) statement of the same block and case, or nil.
func (s *statement) neighbor(step int) *statement {
	if at := s.index + step; at >= 0 && at < len(s.parent.statements) && !s.parent.statements[at].isLabel {
		return s.parent.statements[at]
	}
	return nil
}

// statementAt returns the innermost statement that contains a position, or nil.
func (f File) statementAt(at int) *statement {
	for _, s := range slices.Backward(f.statements) {
		if s.start <= at && at <= s.end {
			return s
		}
	}
	return nil
}

func (f File) codeOf(s span) string { return f.code[s.start:s.end] }

// ownCode returns the code of a statement without the contents of its blocks.
func (f File) ownCode(s *statement) string {
	text, from := "", s.start
	for _, inner := range s.blocks {
		text += f.code[from:inner.start]
		from = min(inner.end, s.end)
	}
	return text + f.code[from:s.end]
}

var (
	// jumpPattern matches code such as `return hw;`.
	jumpPattern = lazy(`^(?:return|break|continue|throw|goto|yield)\b`)
	// declarationPattern matches code such as `let a`, `a, b :=` or `long hw`.
	declarationPattern = lazy(`^(?:(?:let|const|var|function|class|fn)\b|[\w\s,]+:=|[\w:.]+(?:@[^=;]*@)?(?:\[\])*[\s*&]+[\w\[])`)
	// controlPattern matches code such as `await f()`.
	controlPattern = lazy(`^(?:if|for|while|switch|match|do|delete|await)\b`)
	// wordPattern matches code such as `last_fetch2`.
	wordPattern = lazy(`\b[A-Za-z_]\w*`)
)

func (f File) isJump(s *statement) bool { return jumpPattern().MatchString(f.codeOf(s.span)) }

func (f File) isDeclaration(s *statement) bool {
	code := f.codeOf(s.span)
	return declarationPattern().MatchString(code) && !controlPattern().MatchString(code) && !f.isJump(s)
}

func wordsOf(code string) []string { return wordPattern().FindAllString(code, -1) }
