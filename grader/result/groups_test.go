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
	case reflect.Struct:
		for i := range of.NumField() {
			v.Field(i).Set(nonZero(of.Field(i).Type))
		}
	default:
		v.Set(reflect.ValueOf(1).Convert(of))
	}
	return v
}

// fieldsOf returns the fields of a Result by name, with those of its groups in place of the groups.
func fieldsOf(r Result) map[string]reflect.Value {
	fields := map[string]reflect.Value{}
	for _, field := range reflect.VisibleFields(reflect.TypeFor[Result]()) {
		if !field.Anonymous {
			fields[field.Name] = reflect.ValueOf(r).FieldByIndex(field.Index)
		}
	}
	return fields
}

func TestConcealHasADecisionForEveryField(t *testing.T) {
	decided := strings.Fields("Identity Grade VisibleFindings Diagnosis Cases Flaky Error Fingerprint")
	for field := range reflect.TypeFor[Result]().Fields() {
		if !slices.Contains(decided, field.Name) {
			t.Errorf("Result.%s is in no group of groups.go; put it into one", field.Name)
		}
	}
}

// A name that occurs twice would escape [fieldsOf], and encoding/json silently drops a key that does.
func TestNoFieldOrKeyOccursTwice(t *testing.T) {
	seen := map[string]bool{}
	var visit func(reflect.Type)
	visit = func(of reflect.Type) {
		for field := range of.Fields() {
			key, _, _ := strings.Cut(field.Tag.Get("json"), ",")
			if field.Anonymous {
				visit(field.Type)
			} else if seen[field.Name] || key != "-" && seen[key] {
				t.Errorf("%s.%s repeats a name or a key", of.Name(), field.Name)
			}
			seen[field.Name], seen[key] = true, true
		}
	}
	visit(reflect.TypeFor[Document]())
}

// Every field is set, and the lists of what a student may see are written out here, so that adding a field to a group
// is not enough to show it.
func TestAFailedHiddenCaseLeavesOnlyThePublicFields(t *testing.T) {
	const public = `Schema Grader Track Edition Dialect DialectFile Compile Run Sources Program Chosen OtherPrograms
		ByHand GradedFile GradedUpload FolderSettings Duplicates SHA256 SourceSHA256 Language Seed Confinement
		Build Prebuilt Verdict Score MaxScore ScoreIfFixed VisibleScoreIfFixed
		ConvertedStagesIfFixed NoGainIfFixed OutputPenalty SoleFault ChoiceDoubts Stages NextStage
		Exam HiddenCases Edited NotRun NotRunBecause IsSelection OtherDialect OtherTrack
		OnlyCase Notes OlderTool Starter Risks RunRisks Leniencies Locations SearchNote
		SearchTimedOut LastFindingIsGone DiagnosedVisibleOnly Cases Error`
	const hinted = ` Flaky Step Mistakes Rules Behavior Findings TooLarge NotBegun PrintsTheSame Likeness Explained
		Crash FailsWhen Remaining Hints EndedByClock`
	whole := nonZero(reflect.TypeFor[Result]()).Interface().(Result)
	whole.Cases = []CaseResult{{Hidden: true, Verdict: WrongAnswer}}
	whole.DiagnosedVisibleOnly = false
	whole.Chosen = "" // it would come back as a hint
	for show, allowed := range map[Show]string{
		ShowNone: public, ShowHint: public + hinted, ShowActual: public + hinted + " Fingerprint",
	} {
		for name, value := range fieldsOf(Conceal(whole, show)) {
			isEmpty := value.IsZero() || value.Kind() == reflect.Slice && value.Len() == 0
			if !isEmpty && !slices.Contains(strings.Fields(allowed), name) {
				t.Errorf("--show %s reveals Result.%s; list it here only if that tells no more of a hidden case",
					show, name)
			}
		}
	}
}
