package textfmt

import "reflect"

// MapStrings returns a deep copy of v with f applied to every string. Reports use it to escape a whole
// result.Result at once, so that no field can be forgotten. Nil slices become empty slices.
func MapStrings[T any](v T, f func(string) string) T {
	copied := reflect.New(reflect.TypeFor[T]()).Elem()
	copyMapped(copied, reflect.ValueOf(v), f)
	return copied.Interface().(T)
}

func copyMapped(to, from reflect.Value, f func(string) string) {
	switch from.Kind() {
	case reflect.String:
		to.SetString(f(from.String()))
	case reflect.Struct:
		for i := range from.NumField() {
			copyMapped(to.Field(i), from.Field(i), f)
		}
	case reflect.Slice:
		to.Set(reflect.MakeSlice(from.Type(), from.Len(), from.Len()))
		for i := range from.Len() {
			copyMapped(to.Index(i), from.Index(i), f)
		}
	case reflect.Pointer:
		if !from.IsNil() {
			to.Set(reflect.New(from.Type().Elem()))
			copyMapped(to.Elem(), from.Elem(), f)
		}
	default:
		to.Set(from)
	}
}
