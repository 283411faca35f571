package yamlfile

import (
	"reflect"
	"strings"
)

// typeAt returns the type into which the value at a dotted path is decoded, or nil if the path leads to none.
func typeAt(root reflect.Type, path string) reflect.Type {
	at := root
	for key := range strings.SplitSeq(path, ".") {
		switch at = withoutPointer(at); at.Kind() {
		case reflect.Map:
			at = at.Elem()
		case reflect.Struct:
			_, types := fieldsOf(at)
			if at = types[key]; at == nil {
				return nil
			}
		default:
			return nil
		}
	}
	return withoutPointer(at)
}

func withoutPointer(t reflect.Type) reflect.Type {
	if t.Kind() == reflect.Pointer {
		return t.Elem()
	}
	return t
}

// fieldsOf returns the keys of a struct in their order, and the type of each.
func fieldsOf(table reflect.Type) (keys []string, types map[string]reflect.Type) {
	types = map[string]reflect.Type{}
	for field := range table.Fields() {
		if key, _, _ := strings.Cut(field.Tag.Get("yaml"), ","); key != "" && key != "-" {
			keys, types[key] = append(keys, key), field.Type
		}
	}
	return keys, types
}

// keyAdvice lists the keys that may stand in place of the unknown one at a path.
func (f File) keyAdvice(root reflect.Type, path string) string {
	parent, _, isNested := strings.CutLast(path, ".")
	table := typeAt(root, parent)
	if !isNested || table == nil || table.Kind() != reflect.Struct {
		return f.help
	}
	keys, _ := fieldsOf(table)
	return parent + " can have only " + strings.Join(keys, ", ")
}

// typeAdvice says what to write at a path, in place of a value of the wrong type.
func (f File) typeAdvice(root reflect.Type, path string) string {
	wanted := typeAt(root, path)
	if wanted == nil {
		return f.help
	}
	switch wanted.Kind() {
	case reflect.Bool:
		return "give true or false"
	case reflect.Int, reflect.Int64, reflect.Uint64:
		return "give a whole number"
	case reflect.String:
		return "give a single value, and quote it if it begins with a bracket or a brace"
	case reflect.Slice:
		return "give a list, as in [VALUE, VALUE]"
	case reflect.Map:
		return "give a table, as in {KEY: VALUE}"
	case reflect.Struct:
		keys, _ := fieldsOf(wanted)
		return "give a table, as in {KEY: VALUE}, with some of the keys " + strings.Join(keys, ", ")
	}
	return f.help
}
