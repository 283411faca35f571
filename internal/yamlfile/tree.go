package yamlfile

import (
	"cmp"

	"github.com/goccy/go-yaml/ast"
)

// Kind is the form of a value.
type Kind int

// The kinds of values.
const (
	Empty Kind = iota
	Scalar
	Table
	List
)

// Value is a value as it is written. Unlike decoding, reading it keeps the text of a key or
// scalar that looks like a number: 007 stays "007".
type Value struct {
	Key  string
	Line int // of the key
	Kind Kind
	Text string // of a Scalar

	node    ast.Node
	anchors map[string]ast.Node
}

// Root returns the whole document. It is Empty if the file cannot be parsed, which Decode reports.
func (f File) Root() Value {
	one, err := f.document()
	if err != nil || one == nil || one.Body == nil {
		return Value{}
	}
	anchors := map[string]ast.Node{}
	for _, node := range ast.Filter(ast.AnchorType, one.Body) {
		anchor := node.(*ast.AnchorNode)
		anchors[anchor.Name.GetToken().Value] = anchor.Value
	}
	return valueOf(one.Body, anchors)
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
		key := pairs.Key().GetToken() // the fallback for keys that are not scalars, such as null
		entry.Key, entry.Line = cmp.Or(valueOf(pairs.Key(), v.anchors).Text, key.Value), key.Position.Line
		entries = append(entries, entry)
	}
	return entries
}

// Get returns the value of a key in a table. Its Line is 0 if there is no such key.
func (v Value) Get(key string) Value {
	for _, entry := range v.Entries() {
		if entry.Key == key {
			return entry
		}
	}
	return Value{}
}

func valueOf(node ast.Node, anchors map[string]ast.Node) Value {
	const maxIndirections = 8 // an alias may name itself
	for range maxIndirections {
		switch one := node.(type) {
		case *ast.AnchorNode:
			node = one.Value
		case *ast.AliasNode:
			node = anchors[one.Value.GetToken().Value]
		case *ast.TagNode:
			node = one.Value
		case *ast.MappingKeyNode:
			node = one.Value
		case *ast.LiteralNode:
			node = one.Value
		case nil, *ast.NullNode:
			return Value{}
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
