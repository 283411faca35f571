// Package yamlfile reads YAML files that people write by hand. Its errors give the line of the problem
// and say how to correct it.
package yamlfile

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"isrgrade/internal/inputfile"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/lexer"
	"github.com/goccy/go-yaml/parser"
	"github.com/goccy/go-yaml/token"
)

// File is a YAML file. The zero value is a file without keys.
type File struct {
	Name string
	Text []byte
	help string // a hint for error messages that says where the valid keys are documented
}

// New returns the File with the given name and text. The text must be UTF-8, or UTF-16 with a
// byte order mark. The help string is appended to error messages, and should say where the valid keys
// are documented.
func New(name string, text []byte, help string) (File, error) {
	text, problem := inputfile.Text(text)
	if problem != nil {
		return File{}, problem.In(name)
	}
	text = bytes.ReplaceAll(text, []byte("\r\n"), []byte("\n"))
	if countEntries(text) > maxEntries {
		return File{}, fmt.Errorf("%s: it has more than %d keys, lists and items; %s", name, maxEntries, help)
	}
	return File{name, WithoutEmptyDocuments(text), help}, nil
}

var emptyDocument = regexp.MustCompile(`(?m)^---((?:[ \t\r]*(?:#.*)?\n)+---)`)

// WithoutEmptyDocuments turns the marker of each empty document into a comment, which keeps all positions. The YAML
// library would silently stop reading there.
func WithoutEmptyDocuments(text []byte) []byte {
	for emptyDocument.Match(text) {
		text = emptyDocument.ReplaceAll(text, []byte("#--$1"))
	}
	return text
}

// maxEntries limits the number of keys, lists and items in a file. Its purpose is to limit the depth of
// nesting, because the parser's memory use grows with the square of the depth.
const maxEntries = 2000

func countEntries(text []byte) (count int) {
	for _, tok := range lexer.Tokenize(string(text)) {
		if tok.Indicator == token.BlockStructureIndicator || tok.Type == token.SequenceStartType || tok.Type == token.MappingStartType {
			count++
		}
	}
	return count
}

// Decode decodes the file into v. Fields whose keys are absent from the file keep their values. An
// unknown key is an error.
func (f File) Decode(v any) error {
	if doc, err := f.document(); doc == nil || err != nil {
		return err
	}
	if err := f.checkKeys(); err != nil {
		return err
	}
	if err := yaml.UnmarshalWithOptions(f.Text, v, yaml.Strict()); err != nil {
		return f.explainError(err, reflect.TypeOf(v))
	}
	return nil
}

// explainError turns an error from the YAML library into a message for the user that includes the line
// number. The file was decoded into the type root.
func (f File) explainError(err error, root reflect.Type) error {
	yamlErr, ok := errors.AsType[yaml.Error](err)
	if !ok || yamlErr.GetToken() == nil {
		return fmt.Errorf("%s: %w", f.Name, err)
	}
	line, word := yamlErr.GetToken().Position.Line, yamlErr.GetToken().Value
	if err := f.checkNoBreakSpace(line, f.textOfLine(line)); err != nil {
		return err
	}
	key := f.keyAt(yamlErr.GetToken())
	switch {
	case errors.As(err, new(*yaml.UnknownFieldError)):
		return fmt.Errorf("%s:%d: there is no key %q here; %s", f.Name, line, word, f.keyAdvice(root, key))
	case errors.As(err, new(*yaml.SyntaxError)):
		return fmt.Errorf("%s:%d: %s", f.Name, line, f.syntaxAdvice(line, yamlErr.GetMessage()))
	case key == "":
		return fmt.Errorf("%s:%d: %s is not a table of keys and values; %s", f.Name, line, describeValue(word), f.help)
	default:
		advice := f.typeAdvice(root, key)
		return fmt.Errorf("%s:%d: %s is %s; %s", f.Name, line, printable(key), describeValue(word), advice)
	}
}

// describeValue describes a value for an error message, given the value's first token.
func describeValue(word string) string {
	switch word {
	case "[", "-":
		return "a list"
	case "{":
		return "a table"
	default:
		return strconv.Quote(word)
	}
}

// keyAt returns the path of keys, such as "open.allow", of the value that begins with the given token.
// It returns "" for the top-level value.
func (f File) keyAt(value *token.Token) string {
	doc, err := f.document()
	if err != nil || doc == nil || doc.Body == nil {
		return ""
	}
	finder := &pathFinder{offset: value.Position.Offset}
	ast.Walk(finder, doc.Body)
	return strings.TrimPrefix(strings.TrimPrefix(finder.path, "$"), ".")
}

// pathFinder is an ast.Visitor that records the path of the outermost node that begins at a given
// offset.
type pathFinder struct {
	offset int
	path   string
}

func (f *pathFinder) Visit(node ast.Node) ast.Visitor {
	if tok := node.GetToken(); f.path == "" && tok != nil && tok.Position.Offset == f.offset {
		f.path = node.GetPath()
	}
	return f
}

// ErrorAt returns an error about the value at a path of keys, such as "open.allow". The message gives the
// value's location. The format and args say what is wrong, and advice says how to correct it.
func (f File) ErrorAt(path, advice, format string, args ...any) error {
	line := f.Line(path)
	if err := f.checkNoBreakSpace(line, f.textOfLine(line)); err != nil {
		return err
	}
	return fmt.Errorf("%s: %s; %s", f.Where(path), fmt.Sprintf(format, args...), advice)
}

// Where returns the location of a value for an error message, as "FILE:LINE: path". If the file has no
// value at path, Where returns just the path.
func (f File) Where(path string) string {
	if line := f.Line(path); line > 0 {
		return fmt.Sprintf("%s:%d: %s", f.Name, line, printable(path))
	}
	return printable(path)
}

// Line returns the line of the value at a path of keys, or 0 if there is none.
func (f File) Line(path string) int { return f.position(path).Line }

// Offset returns the offset of the value at a path of keys, or 0 if there is none.
func (f File) Offset(path string) int { return f.position(path).Offset }

func (f File) position(path string) token.Position {
	query, err := yaml.PathString("$." + path)
	if err != nil {
		return token.Position{}
	}
	file, err := parser.ParseBytes(f.Text, 0)
	if err != nil {
		return token.Position{}
	}
	node, err := query.FilterFile(file)
	if err != nil || node == nil {
		return token.Position{}
	}
	return *node.GetToken().Position
}

// CheckNumbers rejects numbers that decoding would silently change: YAML reads 010 as 8, and an integer
// field drops the fraction of 1.5. Both arguments are lists of top-level keys. Numbers under a key
// listed in decimal may have a fraction. Numbers under a key listed in verbatim are not checked.
func (f File) CheckNumbers(decimal, verbatim []string) error {
	doc, err := f.document()
	if doc == nil || doc.Body == nil || err != nil {
		return err
	}
	for _, node := range slices.Concat(ast.Filter(ast.IntegerType, doc.Body), ast.Filter(ast.FloatType, doc.Body)) {
		text, path := node.GetToken().Value, strings.TrimPrefix(node.GetPath(), "$.")
		section, _, _ := strings.Cut(path, ".")
		if slices.Contains(verbatim, section) {
			continue
		}
		if slices.Contains(decimal, section) {
			text, _, _ = strings.Cut(text, ".")
			text = cmp.Or(text, "0") // as in .5
		}
		if number, err := strconv.ParseUint(text, 10, 64); err != nil || strconv.FormatUint(number, 10) != text {
			return f.ErrorAt(path, "write a whole number, digits alone, no leading zero", "it is %s", text)
		}
	}
	return nil
}

// document returns the file's only YAML document. It returns nil for a file that has only comments,
// because decoding such a file would erase the default values in the destination.
func (f File) document() (*ast.DocumentNode, error) {
	file, err := parser.ParseBytes(f.Text, 0)
	if err != nil {
		return &ast.DocumentNode{}, nil // Decode will meet the same error and report it with its line
	}
	documents := slices.DeleteFunc(file.Docs, func(doc *ast.DocumentNode) bool {
		return doc.Body == nil || doc.Body.Type() == ast.CommentType || doc.Body.Type() == ast.NullType
	})
	switch len(documents) {
	case 0:
		return nil, nil
	case 1:
		return documents[0], nil
	default:
		line := documents[1].GetToken().Position.Line
		return nil, fmt.Errorf("%s:%d: a second document begins here; write all keys into one", f.Name, line)
	}
}
