package result

import (
	"reflect"
	"slices"
	"testing"
)

func nonZero(of reflect.Type) reflect.Value {
	v := reflect.New(of).Elem()
	switch of.Kind() {
	case reflect.String:
		v.SetString("x")
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Slice:
		v.Set(reflect.MakeSlice(of, 1, 1))
	case reflect.Pointer:
		v.Set(reflect.New(of.Elem()))
	case reflect.Func:
		v.Set(reflect.MakeFunc(of, nil))
	case reflect.Struct:
		for i := range of.NumField() {
			v.Field(i).Set(nonZero(of.Field(i).Type))
		}
	default:
		v.Set(reflect.ValueOf(1).Convert(of))
	}
	return v
}

func TestConcealHasADecisionForEveryField(t *testing.T) {
	ownRule := []string{"Cases", "Flaky", "Error", "Fingerprint"} // Conceal treats these one by one
	groups := []func(*Result, Result){
		(*Result).copySubmission, (*Result).copyGrade, (*Result).copyVisibleFindings, (*Result).copyDiagnosis,
	}
	whole := nonZero(reflect.TypeFor[Result]()).Interface().(Result)
	for field := range reflect.TypeFor[Result]().Fields() {
		decisions := 0
		if slices.Contains(ownRule, field.Name) {
			decisions++
		}
		for _, copyGroup := range groups {
			var copied Result
			copyGroup(&copied, whole)
			if !reflect.ValueOf(copied).FieldByName(field.Name).IsZero() {
				decisions++
			}
		}
		if decisions != 1 {
			t.Errorf("Result.%s is in %d groups of visibility_fields.go; put it into one", field.Name, decisions)
		}
	}
}
