package intake

import (
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"
)

func TestOnlyAPackageThatImportsItselfKeepsTheNameOfItsFolder(t *testing.T) {
	for source, want := range map[string]string{"from app.log import Log\n": "app", "from log import Log\n": neutralFolder} {
		folder := filepath.Join(t.TempDir(), "app")
		if err := os.CopyFS(folder, fstest.MapFS{"main.py": {Data: []byte(source)}}); err != nil {
			t.Fatal(err)
		}
		if got := folderName([]Upload{{Path: folder}}, 0); got != want {
			t.Errorf("with %q, the folder is called %s, want %s", source, got, want)
		}
	}
}
