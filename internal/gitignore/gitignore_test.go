package gitignore

import (
	"os"
	"path/filepath"
	"testing"
)

// The expected patterns follow gitignore(5).
func TestAddAppendsWhatIsNotYetInForce(t *testing.T) {
	for _, row := range []struct{ why, before, name, want string }{
		{"an empty file", "", "a.zip", "/a.zip\n"},
		{"no last line end", "*.o", "a.zip", "*.o\n/a.zip\n"},
		{"added earlier, on Windows", "/a.zip\r\n", "a.zip", "/a.zip\r\n"},
		{"added by the user", "a.zip\n", "a.zip", "a.zip\n"},
		{"canceled by a later line", "/a.zip\n!*.zip\n", "a.zip", "/a.zip\n!*.zip\n/a.zip\n"},
		{"special characters", "", "#hw [1]*.zip", `/#hw\ \[1]\*.zip` + "\n"},
		{"a comment is no pattern", "#a.zip\n", "#a.zip", "#a.zip\n/#a.zip\n"},
	} {
		t.Run(row.why, func(t *testing.T) {
			dir := t.TempDir()
			if err := os.WriteFile(filepath.Join(dir, Name), []byte(row.before), 0o644); err != nil {
				t.Fatal(err)
			}
			isChanged, err := Add(dir, Pattern(row.name))
			got, _ := os.ReadFile(filepath.Join(dir, Name))
			if err != nil || string(got) != row.want || isChanged != (row.want != row.before) {
				t.Errorf("got %q, %t, %v; want %q", got, isChanged, err, row.want)
			}
		})
	}
}
