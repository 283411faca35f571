package export

import (
	"runtime/debug"
	"strings"
	"testing"
)

func TestOnlyIsrgradeForLinuxAMD64IsAccepted(t *testing.T) {
	for _, test := range []struct{ path, system, arch, want string }{
		{"isrgrade/cmd/isrgrade", "linux", "amd64", ""},
		{"isrgrade/cmd/isrgrade", "darwin", "amd64", "built for darwin/amd64"},
		{"isrgrade/cmd/isrgrade", "linux", "arm64", "built for linux/arm64"},
		{"cmd/gofmt", "linux", "amd64", "not isrgrade"},
	} {
		err := checkBuild(&debug.BuildInfo{Path: test.path, Settings: []debug.BuildSetting{{Key: "GOOS", Value: test.system}, {Key: "GOARCH", Value: test.arch}}})
		if (err == nil) != (test.want == "") || err != nil && !strings.Contains(err.Error(), test.want) {
			t.Errorf("%+v: %v", test, err)
		}
	}
}
