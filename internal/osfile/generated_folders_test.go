package osfile

import (
	"slices"
	"testing"
)

func TestBuildFolderOfCMakeIsGenerated(t *testing.T) {
	tests := []struct {
		folder string
		files  []string
		want   bool
	}{
		{"cmake-build-debug", []string{"cmake-build-debug/CMakeCache.txt"}, true},
		{"hw/build", []string{"hw/build/CMakeCache.txt"}, true},
		{"build", []string{"build/main.c"}, false},
		{"build", []string{"build/CMakeCache.txt", "build/CMakeLists.txt"}, false},
		{"src", []string{"src/CMakeCache.txt"}, false},
	}
	for _, test := range tests {
		tree := Tree{Exists: func(name string) bool { return slices.Contains(test.files, name) }}
		if got := tree.IsGenerated(test.folder); got != test.want {
			t.Errorf("IsGenerated(%q) with %q = %v, want %v", test.folder, test.files, got, test.want)
		}
	}
}
