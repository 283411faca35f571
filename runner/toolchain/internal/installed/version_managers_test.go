package installed

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"isrgrade/runner/toolchain/internal/fileinfo"
)

func TestOnlyAMiseFileOfPlainVersionsIsObeyed(t *testing.T) {
	names := []string{"mise.toml", ".mise.local.toml", ".rtx.toml", ".miserc.toml", "mise/config.toml", ".config/mise.toml", ".config/mise/conf.d/a.toml"}
	for text, obeyed := range map[string]bool{
		"# tools\r\n[tools]\r\npython = \"3.12\" # new\r\nnode = ['22', \"lts\"]\n": true,
		"[tools]\npython = \"path:/srv/x\"\n":                                       false,
		"[tools]\npython = \"p\\u0061th:x\"\n":                                      false,
		"[tools]\npython = \"{{exec(command='x')}}\"\n":                             false,
		"[tools]\n[env]\n_.source = \"x\"\n":                                        false,
		"env_file = \"x\"\n":                                                        false,
		strings.Repeat(" ", fileinfo.MaxSourceText) + "[env]\n":                     false,
	} {
		for _, name := range names {
			folder := t.TempDir()
			file := filepath.Join(folder, name)
			if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o755), os.WriteFile(file, []byte(text), 0o644)); err != nil {
				t.Fatal(err)
			}
			finder := NewFinder("")
			if finder.UseProject(t.Context(), filepath.Join(folder, "lab")); (finder.probeDir != "/") != obeyed {
				t.Errorf("%s with %.60q: tools are probed in %s", name, text, finder.probeDir)
			}
		}
	}
}

func TestFailedProbeIsNotCached(t *testing.T) {
	finder, probes := NewFinder(""), 0
	for _, answer := range []Tool{{ProbeFailure: "it timed out"}, {Path: "/bin/cc"}, {Path: "/bin/other"}} {
		_, _ = finder.Cached("cc", func() (Tool, error) { probes++; return answer, nil })
	}
	if probes != 2 {
		t.Errorf("probed %d times; want 2: one failure and one success", probes)
	}
}
