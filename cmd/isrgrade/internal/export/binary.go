package export

import (
	"bytes"
	"debug/buildinfo"
	"debug/elf"
	"fmt"
	"os"
	"runtime/debug"
	"slices"
)

const (
	// BinaryName is the name of the executable in an export.
	BinaryName = "isrgrade"

	mainPackage   = "isrgrade/cmd/isrgrade"
	platform      = "linux/amd64"
	maxBinarySize = 256 << 20
	remedy        = "give --binary the isrgrade from the " + platform + " archive, or build one with " +
		"GOOS=linux GOARCH=amd64 CGO_ENABLED=0 go build ./cmd/isrgrade"
)

// ReadBinary reads the named file, or this executable if name is "". It fails unless that is
// an isrgrade for linux/amd64, which is what the platforms run. The warnings are reasons why the executable may fail
// there although it passed the checks.
func ReadBinary(name string) (binary File, warnings []string, err error) {
	subject := "--binary " + name
	if name == "" {
		self, err := os.Executable()
		if err != nil {
			return File{}, nil, fmt.Errorf("find this executable: %w; %s", err, remedy)
		}
		name, subject = self, "this isrgrade"
	}
	if info, err := os.Stat(name); err == nil && (!info.Mode().IsRegular() || info.Size() > maxBinarySize) {
		return File{}, nil, fmt.Errorf("%s is not an isrgrade executable; %s", subject, remedy)
	}
	data, err := os.ReadFile(name)
	if err != nil {
		return File{}, nil, fmt.Errorf("%s cannot be read: %w; %s", subject, err, remedy)
	}
	info, err := buildinfo.Read(bytes.NewReader(data))
	if err != nil {
		return File{}, nil, fmt.Errorf("%s is not an isrgrade executable; %s", subject, remedy)
	}
	if err := checkBuild(info); err != nil {
		return File{}, nil, fmt.Errorf("%s %w; %s", subject, err, remedy)
	}
	if isDynamic(data) {
		warnings = append(warnings, subject+" needs the C library of the machine it was built on; "+
			"`make build`, or CGO_ENABLED=0 go build, makes one that runs anywhere")
	}
	if running, ok := debug.ReadBuildInfo(); ok && buildSetting(running, "vcs.revision") != buildSetting(info, "vcs.revision") {
		warnings = append(warnings, subject+" was not built from the same commit as this isrgrade; "+
			"an older one cannot run the exported scripts")
	}
	return File{Name: BinaryName, Data: data, Mode: 0o755}, warnings, nil
}

func checkBuild(info *debug.BuildInfo) error {
	if info.Path != mainPackage {
		return fmt.Errorf("is the Go program %q, not isrgrade", info.Path)
	}
	if target := buildSetting(info, "GOOS") + "/" + buildSetting(info, "GOARCH"); target != platform {
		return fmt.Errorf("was built for %s, but the platform runs %s", target, platform)
	}
	return nil
}

func buildSetting(info *debug.BuildInfo, key string) string {
	for _, setting := range info.Settings {
		if setting.Key == key {
			return setting.Value
		}
	}
	return ""
}

// isDynamic reports whether a Linux executable is dynamically linked.
func isDynamic(program []byte) bool {
	file, err := elf.NewFile(bytes.NewReader(program))
	return err == nil && slices.ContainsFunc(file.Progs, func(segment *elf.Prog) bool { return segment.Type == elf.PT_INTERP })
}
