// Package journal stores the results of a class durably, so that an interrupted run can continue
// and an unchanged submission is not graded twice.
package journal

import (
	"bufio"
	"cmp"
	"crypto/sha256"
	"encoding/json"
	jsonv2 "encoding/json/v2"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/result"
	"isrgrade/internal/osfile"
)

// Journal records graded submissions in an append-only file, one JSON line each. A later line
// for a submission replaces an earlier one. Only one process writes to it at a time.
type Journal struct {
	path        string
	file        *os.File
	size        int64                          // the offset of the end of the last complete line
	ByID        map[string]Position            // the latest record of each submission
	ByRunDigest map[[sha256.Size]byte]Position // results that an identical submission can reuse, by Key.RunDigest; no judge errors
	// Invalid lists the edited or damaged lines, except those whose submission has a valid later line.
	Invalid []InvalidLine
	history map[string][]Position
	sync    func() error // flushes the file to disk
}

// Position locates a record in the journal's file. It also holds the record's [Key], so that a caller can tell whether the
// result is still valid without reading it.
type Position struct {
	Offset       int64
	length       int
	KeyDigest    [sha256.Size]byte // the hash of the record's whole key
	Key          Key
	IsJudgeError bool // whether the grader itself failed on the submission
	// isOldFormat is set if the line has no checksum, or a key that [Journal.Recognize] has converted.
	isOldFormat bool
}

// record is the JSON form of one line of the journal, without the checksum at the end of the line.
type record struct {
	ID     string                `json:"id"`
	Key    Key                   `json:"key"`
	Result assessment.Assessment `json:"result"`
}

// ErrBusy reports that another run has the journal open.
var ErrBusy = errors.New("the journal is in use")

// InvalidLine is a line that was edited or damaged.
type InvalidLine struct {
	Path string
	Line int    // the line number, counted from 1
	ID   string // the id of the submission; "" if it is unreadable
	Err  error
}

// Open opens the journal at path for writing, creates it if necessary, and drops an incomplete
// last line.
func Open(path string) (*Journal, error) {
	file, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE, osfile.ModeIn(filepath.Dir(path), 0o600))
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

// LockShared opens the journal at path and takes a shared lock, which keeps writers out until the returned file is closed. It does
// not read the file. It returns ErrBusy if another run is writing to the journal.
func LockShared(path string) (*os.File, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, fmt.Errorf("open the journal: %w", err)
	}
	if err := lock(file, osfile.Shared); err != nil {
		file.Close()
		return nil, err
	}
	return file, nil
}

// OpenReadOnly opens the journal at path for reading. It fails if another run is writing to it.
func OpenReadOnly(path string) (*Journal, error) {
	file, err := LockShared(path)
	if err != nil {
		return nil, err
	}
	j := newJournal(path, file)
	if err := j.load(); err != nil {
		file.Close()
		return nil, err
	}
	return j, nil
}

func newJournal(path string, file *os.File) *Journal {
	return &Journal{path: path, file: file, sync: file.Sync, history: map[string][]Position{}, ByID: map[string]Position{}, ByRunDigest: map[[sha256.Size]byte]Position{}}
}

func lock(file *os.File, mode osfile.LockMode) error {
	err := osfile.TryLock(file, mode)
	if errors.Is(err, osfile.ErrLocked) {
		return ErrBusy
	}
	if err != nil {
		return fmt.Errorf("lock the journal %s: %w", file.Name(), err)
	}
	return nil
}

// prepare locks and loads the file, and truncates it after the last complete line.
func (j *Journal) prepare() error {
	if err := lock(j.file, osfile.Exclusive); err != nil {
		return err
	}
	// Open may have just created the file. Sync its folder, so that the file survives a crash.
	if err := osfile.SyncFolder(filepath.Dir(j.path)); err != nil {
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

// Size returns the length of the journal's file.
func (j *Journal) Size() int64 { return j.size }

// Truncate removes the records that were added since [Journal.Size] returned size. It does not update the indexes, so
// the journal can then only be closed.
func (j *Journal) Truncate(size int64) error {
	if err := cmp.Or(j.file.Truncate(size), j.sync()); err != nil {
		return fmt.Errorf("remove the new results from the journal: %w", err)
	}
	return nil
}

// load reads the file and indexes its records. Unreadable lines at the very end were left by a killed
// run and are dropped; other invalid lines are added to j.Invalid.
func (j *Journal) load() error {
	lines := bufio.NewReaderSize(j.file, 1<<16)
	var torn []InvalidLine // unreadable lines since the last readable one
	offset, anyChecksum := int64(0), false
	for number := 1; ; number++ {
		line, err := lines.ReadBytes('\n')
		if errors.Is(err, io.EOF) {
			return nil // a last line without a newline was only partly written, so ignore it
		}
		if err != nil {
			return fmt.Errorf("read the journal: %w", err)
		}
		id, at, err := parseRecord(line)
		anyChecksum = anyChecksum || err == nil
		// Lines without a checksum are valid only at the start of the file, where the first release wrote them.
		if errors.Is(err, ErrChecksum) && !anyChecksum && isFirstReleaseRecord(line) {
			err = nil
		}
		end := offset + int64(len(line))
		invalid := InvalidLine{j.path, number, id, err}
		switch {
		case err == nil:
			j.reject(torn...)
			at.Offset, at.isOldFormat = offset, !anyChecksum
			j.index(id, at)
			torn, j.size = nil, end
		case errors.Is(err, ErrChecksum): // the line is complete, so it was edited and not cut off by a killed run
			j.reject(append(torn, invalid)...)
			torn, j.size = nil, end
		default:
			torn = append(torn, invalid)
		}
		offset = end
	}
}

// reject adds invalid lines to j.Invalid. It also removes each affected submission from j.ByID,
// because any earlier result of that submission was superseded by the invalid line and is out of date.
func (j *Journal) reject(lines ...InvalidLine) {
	for _, line := range lines {
		delete(j.ByID, line.ID)
	}
	j.Invalid = append(j.Invalid, lines...)
}

var errNoRecord = errors.New("it has no id or no verdict")

// parseRecord returns the id in a line, and its position without the offset. If only its checksum is wrong, it returns
// both together with ErrChecksum.
func parseRecord(line []byte) (id string, at Position, err error) {
	var fields struct {
		ID     string `json:"id"`
		Key    Key    `json:"key"`
		Result struct {
			Verdict result.Verdict `json:"verdict"`
		} `json:"result"`
	}
	if err := json.Unmarshal(line, &fields); err != nil {
		return "", at, err
	}
	if fields.ID == "" || fields.Result.Verdict == "" {
		return "", at, errNoRecord
	}
	at = Position{length: len(line), Key: fields.Key, IsJudgeError: fields.Result.Verdict == result.JudgeError}
	if !HasChecksum(line) {
		return fields.ID, at, ErrChecksum
	}
	return fields.ID, at, nil
}

// index adds a valid record to the indexes.
func (j *Journal) index(id string, at Position) {
	at.KeyDigest = at.Key.Digest()
	j.ByID[id], j.history[id] = at, append(j.history[id], at)
	if !at.IsJudgeError {
		j.ByRunDigest[at.Key.RunDigest()] = at
	}
	j.Invalid = slices.DeleteFunc(j.Invalid, func(line InvalidLine) bool { return line.ID == id })
}

// Add records a result. When it returns, the line is on disk.
func (j *Journal) Add(id string, key Key, r assessment.Assessment) error {
	line, err := json.Marshal(record{id, key, r})
	if err != nil {
		return fmt.Errorf("record %s: %w", id, err)
	}
	line = append(WithChecksum(line), '\n')
	if _, err := j.file.WriteAt(line, j.size); err != nil {
		return fmt.Errorf("write the journal: %w", err)
	}
	if err := j.sync(); err != nil {
		return fmt.Errorf("write the journal: %w", err)
	}
	j.index(id, Position{Offset: j.size, length: len(line), Key: key, IsJudgeError: r.Verdict == result.JudgeError})
	j.size += int64(len(line))
	return nil
}

// Read reads the record at a position.
func (j *Journal) Read(where Position) (Key, assessment.Assessment, error) {
	line := make([]byte, where.length)
	if _, err := j.file.ReadAt(line, where.Offset); err != nil {
		return Key{}, assessment.Assessment{}, fmt.Errorf("read the journal: %w", err)
	}
	var stored record
	if err := jsonv2.Unmarshal(line, &stored); err != nil {
		return Key{}, assessment.Assessment{}, fmt.Errorf("read the journal: %w", err)
	}
	return where.Key, stored.Result, nil
}

// IsCurrent reports whether a submission has a result with this key that is not a judge error.
func (j *Journal) IsCurrent(id string, key Key) bool {
	at, found := j.ByID[id]
	return found && !at.IsJudgeError && at.KeyDigest == key.Digest()
}

// Had reports whether a submission has ever had a result for the files with the given digest.
func (j *Journal) Had(id, content string) bool {
	return slices.ContainsFunc(j.history[id], func(at Position) bool { return at.Key.Content == content })
}

// Precedes reports whether a submission has had results for both digests, content and other, and had its first result for
// content before its first result for other.
func (j *Journal) Precedes(id, content, other string) bool {
	first := slices.IndexFunc(j.history[id], func(at Position) bool { return at.Key.Content == content || at.Key.Content == other })
	return first >= 0 && j.history[id][first].Key.Content != other && j.Had(id, other)
}

// History returns all records of a submission, the earliest first.
func (j *Journal) History(id string) []Position { return j.history[id] }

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
	_, result, err := j.Read(last)
	return result.Track, err
}
