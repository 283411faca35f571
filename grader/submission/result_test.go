package submission

import (
	"encoding/json"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"isrgrade/grader/result"
	"isrgrade/runner/toolchain"
)

// fillStderr gives every pointer and list below v one element, and every list of standard error the line.
func fillStderr(v reflect.Value, line string) {
	switch v.Kind() {
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		fillStderr(v.Elem(), line)
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		fillStderr(v.Index(0), line)
	case reflect.Struct:
		for field, value := range v.Fields() {
			if field.Name == "Stderr" {
				value.Set(reflect.ValueOf([]string{line}))
			} else {
				fillStderr(value, line)
			}
		}
	}
}

func TestNoStandardErrorInAResultNamesTheBuildFolder(t *testing.T) {
	folder := filepath.Join(t.TempDir(), "build-4458")
	var result result.Result
	fillStderr(reflect.ValueOf(&result).Elem(), "at "+filepath.Join(folder, "leader.js"))
	text, err := json.Marshal(withoutFolder(result, folder))
	if err != nil || strings.Contains(string(text), "build-4458") || !strings.Contains(string(text), `"at leader.js"`) {
		t.Errorf("want only relative paths, got %v in:\n%s", err, text)
	}
}

func TestTheCommandOfAFailedBuildCanBePasted(t *testing.T) {
	failed := &toolchain.CompileError{Command: []string{"gcc", "-o", "program", "leader (1).c", "-lm"}}
	if got, want := failedBuild(failed, false).Command, "gcc -o program 'leader (1).c' -lm"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
