package outfile

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"isrgrade/internal/osfile"
	"isrgrade/runner/toolchain"
)

// A Report is a path that may take the report on one program.
type Report struct {
	name     string
	isStream bool     // decided before the program runs, so that it cannot put a pipe in the report's place
	file     *os.File // set by KeepOpen
}

// Report returns the destination that a flag names, or an error if a report must not be written there.
func (in Inputs) Report(flag, name string) (*Report, error) {
	if isStream(name) {
		return &Report{name: name, isStream: true}, nil
	}
	if err := checkParent(flag, name); err != nil {
		return nil, err
	}
	if isReport(name) && OutputFolderOf(name) == "" { // even in a folder of inputs, since it is no case or source
		return &Report{name: name}, nil
	}
	if err := in.Check(name); err != nil {
		return nil, err
	}
	if kind := kindOfWork(name); kind != "" {
		return nil, refusal(name, kind)
	}
	return &Report{name: name}, nil
}

// Results is like [Inputs.Report], for the file from which a platform reads the grade of a submission. A results file
// inside the submission is replaced whatever it holds or links to, because a refusal would let a planted one count.
func (in Inputs) Results(flag, name, submission string) (*Report, error) {
	isInside := osfile.Within(osfile.RealPath(filepath.Dir(name)), osfile.RealPath(submission))
	if isInside && filepath.Ext(name) == ".json" && kindByName(name) == "" {
		return &Report{name: name}, nil
	}
	in = append(Inputs{submission}, in...)
	for _, source := range toolchain.Sources(submission, "", nil) { // a source may have a hard link elsewhere
		in = append(in, filepath.Join(submission, source))
	}
	return in.Report(flag, name)
}

// KeepOpen recreates the file, readable only by the current user. It keeps the file open, so that Write still works
// after the process has become another user.
func (r *Report) KeepOpen() (err error) {
	if r.isStream {
		r.file, err = os.OpenFile(r.name, os.O_WRONLY|os.O_APPEND, 0)
		return err
	}
	if err := osfile.RemoveIfExists(r.name); err != nil {
		return fmt.Errorf("replace the results: %w", err)
	}
	if r.file, err = os.OpenFile(r.name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600); err != nil {
		return fmt.Errorf("create the results: %w", err)
	}
	return nil
}

// Write writes data as the whole report. After [Report.KeepOpen], it must be called only once.
func (r *Report) Write(data []byte) error {
	switch {
	case r.file != nil:
		return writeAndClose(r.file, data)
	case r.isStream:
		return writeStream(r.name, data)
	default:
		return osfile.WriteFile(r.name, data, 0o644)
	}
}

// Stream is like Write, for output of any length. If write fails, a regular file stays as it was.
func (r *Report) Stream(write func(io.Writer) error) error {
	if !r.isStream {
		return osfile.Replace(r.name, 0o644, write)
	}
	file, err := os.OpenFile(r.name, os.O_WRONLY|os.O_APPEND, 0)
	if err != nil {
		return err
	}
	return errors.Join(write(file), file.Close())
}
