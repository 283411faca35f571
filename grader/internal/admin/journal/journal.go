// Package journal stores the results of a class durably, so that an interrupted run can continue
// and an unchanged submission is not graded twice.
package journal

import (
	"bufio"
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"

	"isrgrade/grader"
	"isrgrade/grader/internal/admin/statefile"
	"isrgrade/grader/report"
	"isrgrade/internal/osfile"
)

// Journal records graded submissions in an append-only file, one JSON line each. A later line
// for a submission replaces an earlier one. Only one process writes to it at a time.
type Journal struct {
	path  string
	file  *os.File
	size  int64                          // the offset of the end of the last complete line
	ByID  map[string]Position            // the latest record of each submission
	ByKey map[[sha256.Size]byte]Position // records by Key.RunDigest, excluding judge errors
	// Doubted lists the edited or damaged lines, except those whose submission has a valid later line.
	Doubted []DoubtedLine
	sync    func() error // flushes the file to disk
}

// Position locates a record in the file, and summarizes its key.
type Position struct {
	Offset   int64
	length   int
	runs     [sha256.Size]byte // Key.RunDigest
	Digest   [sha256.Size]byte // Key.Digest
	Settings [sha256.Size]byte // Key.WithoutContent().Digest
	Grader   string            // Key.Grader
	Fault    bool              // the verdict is judge_error
	// noChecksum is set if the line was written by the first release (commit 3f9fb77), which had no
	// checksums.
	noChecksum bool
}

// record is one line, without the checksum that follows it.
type record struct {
	ID     string          `json:"id"`
	Key    Key             `json:"key"`
	Result json.RawMessage `json:"result"`
}

// ErrBusy reports that another run has the journal open.
var ErrBusy = errors.New("the journal is in use")

// DoubtedLine is a line that was edited or damaged.
type DoubtedLine struct {
	Path string
	Line int    // from 1
	ID   string // the id of the submission; "" if it is unreadable
	Err  error
}

// Open opens the journal at path for writing, creates it if necessary, and drops an incomplete
// last line.
func Open(path string) (*Journal, error) {
	file, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return nil, fmt.Errorf("open the journal: %w", err)
	}
	j := newJournal(path, file)
	if err := j.prepare(); err != nil {
		file.Close()
		return nil, err
	}
	return j, nil
}

// OpenReadOnly opens the journal at path for reading. It fails if another run is writing to it.
func OpenReadOnly(path string) (*Journal, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, fmt.Errorf("open the journal: %w", err)
	}
	j := newJournal(path, file)
	if err := errors.Join(j.lock(osfile.Shared), j.load()); err != nil {
		file.Close()
		return nil, err
	}
	return j, nil
}

func newJournal(path string, file *os.File) *Journal {
	return &Journal{path: path, file: file, sync: file.Sync, ByID: map[string]Position{}, ByKey: map[[sha256.Size]byte]Position{}}
}

func (j *Journal) lock(mode osfile.LockMode) error {
	err := osfile.TryLock(j.file, mode)
	if errors.Is(err, osfile.ErrLocked) {
		return ErrBusy
	}
	if err != nil {
		return fmt.Errorf("lock the journal %s: %w", j.path, err)
	}
	return nil
}

func (j *Journal) prepare() error {
	if err := j.lock(osfile.Exclusive); err != nil {
		return err
	}
	if err := syncFolder(filepath.Dir(j.path)); err != nil {
		return err
	}
	if err := j.load(); err != nil {
		return err
	}
	if err := j.file.Truncate(j.size); err != nil {
		return fmt.Errorf("drop the incomplete last line of the journal: %w", err)
	}
	return nil
}

// syncFolder flushes a folder to disk, so that a newly created file in it survives a crash.
func syncFolder(path string) error {
	folder, err := os.Open(path)
	if err != nil {
		return fmt.Errorf("open the folder of the journal: %w", err)
	}
	defer folder.Close()
	if err := osfile.SyncFolder(folder); err != nil {
		return fmt.Errorf("write the folder of the journal: %w", err)
	}
	return nil
}

// load reads the file and indexes its records. Unreadable lines at the very end were left by a killed
// run and are dropped; other invalid lines are added to j.Doubted.
func (j *Journal) load() error {
	lines := bufio.NewReaderSize(j.file, 1<<16)
	var torn []DoubtedLine // unreadable lines since the last readable one
	offset, anyChecksum := int64(0), false
	for number := 1; ; number++ {
		line, err := lines.ReadBytes('\n')
		if errors.Is(err, io.EOF) {
			return nil // a last line without a newline was only partly written, so ignore it
		}
		if err != nil {
			return fmt.Errorf("read the journal: %w", err)
		}
		one, err := parseRecord(line)
		anyChecksum = anyChecksum || err == nil
		if errors.Is(err, statefile.ErrChecksum) && !anyChecksum && isFirstReleaseRecord(line) {
			err = nil
		}
		end := offset + int64(len(line))
		doubt := DoubtedLine{j.path, number, one.id, err}
		switch {
		case err == nil:
			j.doubt(torn...)
			j.note(one, Position{Offset: offset, length: len(line), noChecksum: !anyChecksum})
			torn, j.size = nil, end
		case errors.Is(err, statefile.ErrChecksum):
			j.doubt(append(torn, doubt)...)
			torn, j.size = nil, end
		default:
			torn = append(torn, doubt)
		}
		offset = end
	}
}

// The doubt method adds invalid lines to j.Doubted. It also removes each affected submission from j.ByID,
// because any earlier result of that submission was superseded by the invalid line and is out of date.
func (j *Journal) doubt(lines ...DoubtedLine) {
	for _, one := range lines {
		delete(j.ByID, one.ID)
	}
	j.Doubted = append(j.Doubted, lines...)
}

// The noted type holds the fields of a record that the journal needs for its indexes.
type noted struct {
	id    string
	key   Key
	fault bool
}

var errNoRecord = errors.New("it has no id or no verdict")

// parseRecord parses a line. If only its checksum is wrong, it returns the record together with
// statefile.ErrChecksum.
func parseRecord(line []byte) (noted, error) {
	var one struct {
		ID     string `json:"id"`
		Key    Key    `json:"key"`
		Result struct {
			Verdict grader.Verdict `json:"verdict"`
		} `json:"result"`
	}
	if err := json.Unmarshal(line, &one); err != nil {
		return noted{}, err
	}
	if one.ID == "" || one.Result.Verdict == "" {
		return noted{}, errNoRecord
	}
	found := noted{one.ID, one.Key, one.Result.Verdict == grader.JudgeError}
	if !statefile.HasChecksum(line) {
		return found, statefile.ErrChecksum
	}
	return found, nil
}

func (j *Journal) note(one noted, at Position) {
	at.runs, at.Digest, at.Settings, at.Fault = one.key.RunDigest(), one.key.Digest(), one.key.WithoutContent().Digest(), one.fault
	at.Grader = one.key.Grader
	j.ByID[one.id] = at
	if !at.Fault {
		j.ByKey[at.runs] = at
	}
	j.Doubted = slices.DeleteFunc(j.Doubted, func(doubt DoubtedLine) bool { return doubt.ID == one.id })
}

// Add records a result. When it returns, the line is on disk.
func (j *Journal) Add(id string, key Key, result grader.Result) error {
	var text, compact bytes.Buffer
	if err := report.WriteJSON(&text, result); err != nil {
		return fmt.Errorf("record %s: %w", id, err)
	}
	if err := json.Compact(&compact, text.Bytes()); err != nil {
		return fmt.Errorf("record %s: %w", id, err)
	}
	line, err := json.Marshal(record{id, key, compact.Bytes()})
	if err != nil {
		return fmt.Errorf("record %s: %w", id, err)
	}
	return j.append(noted{id, key, result.Verdict == grader.JudgeError}, append(statefile.WithChecksum(line), '\n'))
}

func (j *Journal) append(one noted, line []byte) error {
	if _, err := j.file.WriteAt(line, j.size); err != nil {
		return fmt.Errorf("write the journal: %w", err)
	}
	if err := j.sync(); err != nil {
		return fmt.Errorf("write the journal: %w", err)
	}
	j.note(one, Position{Offset: j.size, length: len(line)})
	j.size += int64(len(line))
	return nil
}

// At reads the record at a position.
func (j *Journal) At(where Position) (Key, grader.Result, error) {
	line := make([]byte, where.length)
	if _, err := j.file.ReadAt(line, where.Offset); err != nil {
		return Key{}, grader.Result{}, fmt.Errorf("read the journal: %w", err)
	}
	var one record
	if err := json.Unmarshal(line, &one); err != nil {
		return Key{}, grader.Result{}, fmt.Errorf("read the journal: %w", err)
	}
	result, err := report.ReadJSON(bytes.NewReader(one.Result))
	return one.Key, withLaterKeys(one.Key, result), err
}

// Current reports whether a submission has a result with this key that is not a judge error.
func (j *Journal) Current(id string, key Key) bool {
	at, found := j.ByID[id]
	return found && !at.Fault && at.Digest == key.Digest()
}

// Close closes the file and releases its lock.
func (j *Journal) Close() error {
	if err := j.file.Close(); err != nil {
		return fmt.Errorf("close the journal: %w", err)
	}
	return nil
}

// Track returns the track of the latest result, or "" if there is none.
func (j *Journal) Track() (string, error) {
	var last Position
	for _, at := range j.ByID {
		if at.Offset >= last.Offset {
			last = at
		}
	}
	if last.length == 0 {
		return "", nil
	}
	_, result, err := j.At(last)
	return result.Track, err
}
