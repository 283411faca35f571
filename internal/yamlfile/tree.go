package yamlfile

import (
	"cmp"

	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/token"
)

// Kind reports whether a YAML value is empty, a scalar, a table (a mapping) or a list.
type Kind int

// The kinds of values.
const (
	Empty Kind = iota
	Scalar
	Table
	List
)

// A Value is a YAML value as it is written in the file. Unlike a decoded value, it keeps the exact text
// of a key or scalar that looks like a number: 007 stays "007".
type Value struct {
	Key    string
	Line   int // the line number of the key
	Kind   Kind
	Text   string // the value's text, if Kind is Scalar
	IsNull bool   // whether an Empty value is an explicit null or ~, rather than nothing after the key

	node    ast.Node
	anchors map[string]ast.Node
}

// Root returns the top-level value of the file. If the file cannot be parsed, Root returns a value of
// kind [Empty]; call [File.Decode] to get the error.
func (f File) Root() Value {
	doc, err := f.document()
	if err != nil || doc == nil || doc.Body == nil {
		return Value{}
	}
	anchors := map[string]ast.Node{}
	for _, node := range ast.Filter(ast.AnchorType, doc.Body) {
		anchor := node.(*ast.AnchorNode)
		anchors[anchor.Name.GetToken().Value] = anchor.Value
	}
	return valueOf(doc.Body, anchors)
}

// Entries returns the values of a table in the order of the file.
func (v Value) Entries() []Value {
	table, isTable := v.node.(ast.MapNode)
	if !isTable {
		return nil
	}
	var entries []Value
	for pairs := table.MapRange(); pairs.Next(); {
		entry := valueOf(pairs.Value(), v.anchors)
		key := pairs.Key().GetToken() // the token's text is the fallback for a key that is not a scalar, such as null
		entry.Key, entry.Line = cmp.Or(valueOf(pairs.Key(), v.anchors).Text, key.Value), key.Position.Line
		entries = append(entries, entry)
	}
	return entries
}

// Get returns the value of a key in a table. If there is no such key, the result's Line is 0.
func (v Value) Get(key string) Value {
	for _, entry := range v.Entries() {
		if entry.Key == key {
			return entry
		}
	}
	return Value{}
}

// valueOf converts a node to a Value. It follows aliases, and unwraps anchors, tags and similar nodes.
func valueOf(node ast.Node, anchors map[string]ast.Node) Value {
	const maxIndirections = 8 // a limit is needed because an alias may refer to itself
	for range maxIndirections {
		switch n := node.(type) {
		case *ast.AnchorNode:
			node = n.Value
		case *ast.AliasNode:
			node = anchors[n.Value.GetToken().Value]
		case *ast.TagNode:
			node = n.Value
		case *ast.MappingKeyNode:
			node = n.Value
		case *ast.LiteralNode:
			node = n.Value
		case nil:
			return Value{}
		case *ast.NullNode:
			return Value{IsNull: n.GetToken().Type == token.NullType}
		case ast.MapNode:
			return Value{Kind: Table, node: node, anchors: anchors}
		case *ast.SequenceNode:
			return Value{Kind: List}
		default:
			return Value{Kind: Scalar, Text: node.GetToken().Value}
		}
	}
	return Value{}
}
