package locate

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"

	"isrgrade/internal/debuglog"
	"isrgrade/runner/source/sourceedit"
	"isrgrade/runner/toolchain"
)

// This file lets one start of a compiler or runtime screen many edits. A compiled program is built as a mutant schema (see
// [sourceedit.Schema]). Java and JavaScript also keep their runtime running. All of this only selects edits: the search
// confirms a fix with an ordinary build.

const (
	// maxSchemaCost limits the code that edits add to one build, which keeps a method below the JVM's limit of 64 KiB.
	maxSchemaCost = 70_000
	// maxSchemaBuilds limits how often a schema is built without the edits that the compiler has rejected. It takes several
	// builds because a compiler stops after the first phase that finds errors.
	maxSchemaBuilds = 12
	// maxInterpretedEdits is the number of edits that are checked against the allowlist at a time, if there is no schema.
	maxInterpretedEdits = 500
)

// A sharedBuild is a copy of the program that can run any of several edits.
type sharedBuild struct {
	*toolchain.Copy              // nil without a schema, since each runner then edits its own copy
	base            []edit       // the edits that are always applied: none, or the first of a pair
	numbers         map[edit]int // the value of the switch for each edit
}

// sharing is the state of the shared builds of a [textSource].
type sharing struct {
	isOff  bool // the program does not build or behaves differently as a schema, so each edit gets a build of its own
	builds []*sharedBuild
	alone  map[edit]bool // the edits that no schema can hold
	// nextAlone is the first rank whose edits have not yet been built alone. Its key is the first edit of a pair, or the
	// zero edit in the search for single edits.
	nextAlone map[edit]int

	// noScreener is set if a screener does not start, or changes what the program does, so that each run gets a process.
	noScreener atomic.Bool
	// noLoopLimit is set if the unedited program does not run within maxIterations.
	noLoopLimit bool
	headers     headerState
}

// A headerState indicates whether quick builds may use [sourceedit.ReduceHeaders].
type headerState int

const (
	fewerHeadersUntried headerState = iota
	fewerHeadersWork
	allHeadersNeeded
)

// buildWith returns the shared build that has base and e, or nil.
func (s *sharing) buildWith(base []edit, e edit) *sharedBuild {
	for _, b := range s.builds {
		if _, found := b.numbers[e]; found && slices.Equal(b.base, base) {
			return b
		}
	}
	return nil
}

// A sharingError says why a program cannot have shared builds.
type sharingError struct{ error }

// share makes a shared build with base and the first of the edits, and with as many of the others as fit. If that build
// is of no use, it turns sharing off.
func (t *textSource) share(ctx context.Context, base, edits []edit) (err error) {
	defer debuglog.Phase(ctx, "shared build")()
	b := &sharedBuild{base: base, numbers: map[edit]int{}}
	t.shared.builds = append(t.shared.builds, b)
	if t.hasSchema() {
		err = t.buildSchema(ctx, b, edits)
	} else {
		for _, e := range t.allowed(base, edits[:min(len(edits), maxInterpretedEdits)]) {
			b.numbers[e] = 1
		}
	}
	if err == nil && base == nil {
		err = t.checkUnedited(ctx, b)
	}
	if err == nil && t.shared.noScreener.Load() && !t.hasSchema() {
		err = sharingError{errors.New("there is neither a build nor a runtime to share")}
	}
	if errors.As(err, new(sharingError)) {
		debuglog.Fallback(ctx, "shared build", err.Error())
		t.shared.isOff = true
		clear(b.numbers)
		return nil
	}
	return err
}

func (t *textSource) hasSchema() bool { return t.syntax.Switch != sourceedit.Switch{} }

// inSource converts e to an edit of the source to which base is already applied.
func inSource(base []edit, e edit) sourceedit.Edit {
	shift := 0
	for _, applied := range base {
		if applied.File == e.File && applied.To <= e.From {
			shift += len(applied.Text) - (applied.To - applied.From)
		}
	}
	return sourceedit.Edit{From: e.From + shift, To: e.To + shift, Text: e.Text}
}

// buildSchema builds b with those edits that fit and compile. It returns a [sharingError] if no schema compiles.
func (t *textSource) buildSchema(ctx context.Context, b *sharedBuild, edits []edit) (err error) {
	t.stopScreeners(ctx)
	if b.Copy, err = t.Program.Copy(ctx); err != nil {
		return err
	}
	parsed := map[string]sourceedit.File{}
	for name, text := range t.files.with(b.base) {
		parsed[name] = t.syntax.Parse(text)
	}
	var chosen []edit
	for total := 0; len(edits) > 0 && total < maxSchemaCost; edits = edits[1:] {
		e := edits[0]
		cost, fits := parsed[e.File].SchemaCost(inSource(b.base, e))
		t.shared.alone[e] = !fits
		if fits {
			chosen = append(chosen, e)
			total += cost
		}
	}
	chosen = t.allowed(b.base, chosen)
	for build := 1; ; build++ {
		files := b.schemaFiles(parsed, chosen)
		texts := map[string]string{}
		for _, f := range files {
			texts[f.name] = t.syntax.WithLoopLimit(f.Text, f.first)
		}
		hasFewerHeaders := t.shared.headers != allHeadersNeeded && sourceedit.ReduceHeaders(texts)
		t.builds.Add(1)
		err := b.Build(ctx, t.runners[0], texts, true)
		rejection, isRejected := errors.AsType[*toolchain.CompileError](err)
		debuglog.Log(ctx, "schema", "edits", len(chosen), "compiles", err == nil)
		if err == nil && hasFewerHeaders {
			t.shared.headers = fewerHeadersWork
		}
		if !isRejected || ctx.Err() != nil {
			return cmp.Or(ctx.Err(), err)
		}
		if hasFewerHeaders && t.shared.headers == fewerHeadersUntried && failsOutsideEdits(files, string(rejection.Output)) {
			debuglog.Fallback(ctx, "fewer headers", string(rejection.Output))
			t.shared.headers = allHeadersNeeded
			continue
		}
		t.blame(files, string(rejection.Output))
		count := len(chosen)
		chosen = slices.DeleteFunc(chosen, func(e edit) bool { return t.unusable[e] || t.shared.alone[e] })
		if len(chosen) == count || build == maxSchemaBuilds {
			return sharingError{errors.New(string(rejection.Output))}
		}
	}
}

// A schemaFile is one source of a shared build.
type schemaFile struct {
	sourceedit.Schema
	name  string
	first int // the number of its first edit
	// hasNamesake is set if a source in another folder has the same name, as mod.rs often does.
	hasNamesake bool
	edits       []edit
}

// schemaFiles returns the program's sources with the given edits, and sets b.numbers.
func (b *sharedBuild) schemaFiles(parsed map[string]sourceedit.File, edits []edit) (files []schemaFile) {
	clear(b.numbers)
	for _, name := range slices.Sorted(maps.Keys(parsed)) {
		f := schemaFile{name: name, first: 1 + len(files) + len(b.numbers)}
		for other := range parsed {
			f.hasNamesake = f.hasNamesake || other != name && path.Base(other) == path.Base(name)
		}
		var own []sourceedit.Edit
		for _, e := range edits {
			if e.File == name {
				f.edits = append(f.edits, e)
				own = append(own, inSource(b.base, e))
			}
		}
		f.Schema = parsed[name].Schema(own, f.first)
		for i, e := range f.edits {
			b.numbers[e] = f.Numbers[i]
		}
		files = append(files, f)
	}
	return files
}

// messagesIn returns a compiler's messages about the file. Group 1 of each is the line number, and group 2 the rest.
func (f schemaFile) messagesIn(output string) [][]string {
	file := `(?:^|[\s/\\])` + regexp.QuoteMeta(path.Base(f.name))
	if f.hasNamesake {
		file = `(?:^|\s)(?:\.[/\\])?` + strings.ReplaceAll(regexp.QuoteMeta(f.name), "/", `[/\\]`)
	}
	return regexp.MustCompile(`(?m)`+file+`:(\d+)(.*)`).FindAllStringSubmatch(output, -1)
}

// failsOutsideEdits reports whether a compiler has found an error in the unedited code of a schema.
func failsOutsideEdits(files []schemaFile, output string) bool {
	for _, f := range files {
		for _, match := range f.messagesIn(output) {
			line, _ := strconv.Atoi(match[1])
			if _, isEdit := f.EditOn(line); !isEdit && strings.Contains(match[2], "error") {
				return true
			}
		}
	}
	return false
}

// blame reads a compiler's errors, and takes the edits that have caused them out of the shared builds.
func (t *textSource) blame(files []schemaFile, output string) {
	var suspects []edit
	isCertain := false
	for _, f := range files {
		matches := f.messagesIn(output)
		for _, match := range matches {
			line, _ := strconv.Atoi(match[1])
			if at, found := f.EditOn(line); found {
				t.unusable[f.edits[at]], isCertain = true, true
			}
		}
		for i := 0; i < len(matches) && !isCertain; i++ {
			line, _ := strconv.Atoi(matches[i][1])
			for _, at := range f.Suspects(line, matches[i][2]) {
				suspects = append(suspects, f.edits[at])
			}
		}
	}
	// An error outside the edits may only follow from one inside, so it counts only if there are no others.
	for _, e := range suspects {
		t.shared.alone[e] = !isCertain
	}
}
