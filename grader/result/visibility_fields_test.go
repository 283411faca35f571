package result

import (
	"reflect"
	"slices"
	"strings"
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

// Every field is set, and the list of what a student may see is written out here, so that moving a field to another
// group of visibility_fields.go is not enough to show it.
func TestAFailedHiddenCaseLeavesOnlyThePublicFields(t *testing.T) {
	const public = `Schema Grader ID Name Track Edition Dialect DialectFile DialectFlag Compile Run SaveInput Sources
		Site
		Program Members Email Keys LeftOut Late Chosen OtherPrograms GradedFile GradedUpload FolderSettings
		Duplicates SHA256 SourceSHA256 Language Seed Confinement Command Build Prebuilt
		Commit Verdict Score MaxScore GradedScore ScoreIfFixed VisibleScoreIfFixed NoGainIfFixed
		OutputPenalty SoleFault Override PointsSet Reviewed Doubts Stages NextStage Exam HiddenCases Edited
		NotRun NotRunBecause NotRunNames IsSelection OtherDialect OtherTrack OnlyCase Notes Starter Risks
		RunRisks Leniencies PrintsCRLF Locations Divergence SearchNote SearchTimedOut LastFindingIsGone
		DiagnosedVisibleOnly Cases Error`
	whole := nonZero(reflect.TypeFor[Result]()).Interface().(Result)
	whole.Cases = []CaseResult{{Hidden: true, Verdict: WrongAnswer}}
	whole.DiagnosedVisibleOnly = false
	whole.Chosen = "" // it would come back as a hint
	for field, value := range reflect.ValueOf(Conceal(whole, ShowNone)).Fields() {
		isEmpty := value.IsZero() || value.Kind() == reflect.Slice && value.Len() == 0
		if !isEmpty && !slices.Contains(strings.Fields(public), field.Name) {
			t.Errorf("--show none reveals Result.%s; list it in this test only if no hidden case can affect it", field.Name)
		}
	}
}
