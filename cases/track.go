package cases

import (
	"bytes"
	"cmp"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/reference"
)

// Track is an exercise with its built-in cases.
type Track struct {
	ID     string // the name that the --track flag accepts
	Usual  bool   // whether this is the default track
	Title  string // a short description of the program that students write
	Praise string // shown when a program passes every case
	*reference.Model
	Stages []Stage
	// Starter describes the unfinished program that students begin with. It lists the ids of mistakes and of unimplemented
	// stages. The reference, changed in all these ways, prints the same as that program. Starter may be nil.
	Starter []string
	// TopicsByField has, for the label of a reply's field, the topics of the catalogue whose rules set its value.
	// The quiz asks a user who gets the field wrong to review them. A key of two labels takes precedence in the replies
	// whose first field has the first of them.
	TopicsByField map[string][]string
	// RulesByTopic has, for a topic of the catalogue, the ids of the rules that reports mention and that belong to it.
	RulesByTopic map[string][]string
	Files        fs.FS // the built-in cases, in one folder for each stage
	// Editions holds every edition of the built-in cases, the oldest first. It is nil if they never changed. Files and
	// FairFiles are those of the newest, unless the track comes from [Track.InEdition].
	Editions []Edition
	// Scenes names the built-in cases that the playground offers as examples.
	Scenes  []string
	Buttons []Button // the playground's buttons
	// Shortcuts are those that the playground offers besides the classic mistakes.
	Shortcuts []Shortcut
	// Dialects holds the built-in dialect files, named NAME.yaml. A dialect is another format for
	// the same exercise, such as the format of a course. The field is nil if the track has no
	// dialects.
	Dialects fs.FS
	// A dialect may leave some behaviour unspecified, and cases that test that behaviour are then
	// dropped. FairFiles holds the built-in cases that replace them.
	FairFiles fs.FS
	// Open describes the behaviour that the dialect in use leaves unspecified. It is nil for the
	// handout's own format, which specifies everything.
	Open *OpenPoints
}

// Stage is one step in which a student builds the program.
type Stage struct {
	// ID begins with the stage's number, a single digit. Ids therefore compare, as strings, in the order of the stages.
	ID string
	// Title summarizes the stage. It is part of the hash that identifies a suite in stored results,
	// so changing it makes older results look as if they came from other cases.
	Title string
	// Rule says in a few sentences what a program must do to pass the stage, given that it passes the
	// earlier ones. It uses the words of the track's dialect, if any. Unlike Title, it may change freely.
	Rule string
	// Example is the name, without the stage, of the case that best shows the rule.
	Example string
	Weight  int // the stage's points, out of 100, in the built-in suite
	// Verbs names the commands that first appear in this stage.
	Verbs []string
	// LeftOut holds the ids of the mistakes that a program makes before it implements
	// this stage.
	LeftOut []string
	// PartlyLeftOut is true if a program that has not reached this stage may make any subset of the
	// mistakes in LeftOut. Otherwise such a program makes either all of them or none.
	PartlyLeftOut bool
	// Normally a stage's cases must not fail a program for a mistake in the LeftOut list of a later
	// stage. Spares holds the ids of the mistakes that this stage's cases may expose nevertheless.
	Spares []string
}

// OwnStage is the stage id given to cases that belong to none of a track's stages.
const OwnStage = "own"

// StageIndex returns the index of a stage in Stages, or -1.
func (t *Track) StageIndex(id string) int {
	return slices.IndexFunc(t.Stages, func(stage Stage) bool { return stage.ID == id })
}

// Parse parses the text of a trace file. The file name is used only in error messages. If the trace
// is invalid, the error has type [Problems].
func (t *Track) Parse(file string, text []byte) (*Trace, error) {
	return parse(t.Model, file, bytes.NewReader(text))
}

// BuiltIn returns the track's own cases, sorted by stage and then by size, so that the
// first failing case is easy to read. An error means that the embedded files are invalid.
func (t *Track) BuiltIn() ([]Case, error) {
	found, err := t.load(t.Files, "cases/"+t.ID)
	if err == nil && t.Open != nil {
		found, err = t.fairCases(found)
	}
	slices.SortStableFunc(found, func(a, b Case) int {
		return cmp.Or(
			cmp.Compare(t.StageIndex(a.Stage), t.StageIndex(b.Stage)),
			cmp.Compare(len(a.Trace.Input()), len(b.Trace.Input())),
		)
	})
	return found, err
}

// Load returns the cases in a folder and its subfolders, or the case in one file. A file
// NAME.in may have its replies in NAME.out or NAME.ans. Replies are checked against the
// reference. Errors name the file, the line and the remedy.
func (t *Track) Load(name string) ([]Case, error) {
	info, err := os.Stat(name)
	if err != nil {
		return nil, fmt.Errorf("read the cases: %w", err)
	}
	if !info.IsDir() {
		file, err := t.readCase(os.DirFS(filepath.Dir(name)), filepath.Dir(name), filepath.Base(name))
		if err != nil {
			return nil, err
		}
		if wrong := file.wrongReplies(); wrong != nil {
			return nil, t.withAdvice(wrong, []*caseFile{file})
		}
		c := t.caseOf(file)
		c.IsLoaded = true
		return []Case{c}, nil
	}
	if err := checkSize(os.DirFS(name)); err != nil {
		return nil, fmt.Errorf("read the cases in %s: %w", name, err)
	}
	found, err := t.load(os.DirFS(name), name)
	if err != nil {
		return nil, cmp.Or(t.pairingError(os.DirFS(name), name), err)
	}
	links := skippedLinks(os.DirFS(name), name)
	if len(found) == 0 && len(links) > 0 {
		return nil, fmt.Errorf("%s: no trace file in this folder, and symbolic links such as %s are skipped; replace them with copies", name, links[0])
	}
	if len(found) == 0 {
		return nil, fmt.Errorf("%s: no trace file in this folder; add one, or let isrgrade gen write some into a new folder", name)
	}
	list := strings.Join(links, ", ")
	for i := range found {
		found[i].IsLoaded, found[i].Links = true, list
	}
	return found, nil
}

// TopicOf returns the topic of the catalogue to which the mistake or rule with the given id belongs. For another id, it
// returns the topic that has most mistakes in the given stage, or "" if there is no such stage.
func (t *Track) TopicOf(id, stage string) (topic string) {
	if mistake, found := t.Named(id); found {
		return mistake.Topic
	}
	inStage := map[string]int{}
	for _, mistake := range t.Catalogue {
		if slices.Contains(t.RulesByTopic[mistake.Topic], id) {
			return mistake.Topic
		}
		if mistake.Stage == stage {
			inStage[mistake.Topic]++
		}
		if inStage[mistake.Topic] > inStage[topic] {
			topic = mistake.Topic
		}
	}
	return topic
}
