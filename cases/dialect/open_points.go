package dialect

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"isrgrade/cases"
	"isrgrade/internal/suggest"
	"isrgrade/reference"
)

// headerNumbers returns the placeholder names of the header lines that hold a single number, in the
// order of [reference.Config.Numbers].
func headerNumbers(grammar *reference.Grammar) []string {
	var names []string
	for _, line := range grammar.Header {
		if !line.Args[0].Kind.IsList() {
			names = append(names, line.Args[0].Placeholder)
		}
	}
	return names
}

// readDefaults checks the "defaults" key of a dialect file, which gives the values of the header lines that
// a trace may omit. It stores in d the header line for each default.
func (f *file) readDefaults(d *Dialect, track *cases.Track) error {
	if err := f.checkKeys("defaults", f.Defaults, headerNumbers(&track.Grammar)); err != nil {
		return err
	}
	d.defaultLines = map[string]string{}
	for _, line := range track.Grammar.Header {
		arg := line.Args[0]
		value, given := f.Defaults[arg.Placeholder]
		if !given {
			continue
		}
		if value < arg.Min {
			return f.errorAt("defaults."+arg.Placeholder, fmt.Sprintf("give %d or more", arg.Min), "it is %d", value)
		}
		d.defaultLines[line.Name] = fmt.Sprintf("%s %d", line.Name, value)
	}
	return nil
}

// lowestMaxNumber is the lowest value allowed for the key open.max_number, which limits the numbers
// in a trace. With a lower limit, the cases would no longer expose every mistake.
const lowestMaxNumber = 1_000_000

// openPoints reads the "omit" and "open" keys of the file. They describe the dialect's open points:
// behaviour that it leaves unspecified, so that correct programs may differ.
func (f *file) openPoints(d *Dialect, track *cases.Track) (*cases.OpenPoints, error) {
	open := &cases.OpenPoints{
		MaxNumber: f.Open.MaxNumber, Ascending: f.Open.Ascending, StartAtZero: f.Open.StartAtZero, Skip: f.Open.Skip,
		MinDefaults: map[int]int64{},
	}
	if open.MaxNumber != 0 && open.MaxNumber < lowestMaxNumber {
		return nil, f.errorAt("open.max_number", fmt.Sprintf("give %d or more", lowestMaxNumber), "it is %d", open.MaxNumber)
	}
	optional := slices.Sorted(maps.Keys(f.Defaults))
	if err := f.checkKeys("open.min_defaults", f.Open.MinDefaults, optional); err != nil {
		return nil, err
	}
	// For the header values under open.min_defaults, the dialect does not specify the default. If the header line is
	// absent, a correct program may assume any value at or above the given minimum.
	for name, minimum := range f.Open.MinDefaults {
		open.MinDefaults[slices.Index(headerNumbers(&track.Grammar), name)] = minimum
	}
	// "omit" names the values whose header lines some cases leave out, to test the defaults.
	for _, name := range f.Omit {
		if _, unspecified := f.Open.MinDefaults[name]; unspecified || !slices.Contains(optional, name) {
			return nil, f.errorAt("omit", "name only values that are in defaults and not in open.min_defaults", "%q has no fixed default", name)
		}
		i := slices.IndexFunc(d.Header, func(line Line) bool { return line.Values[0].Name == name })
		open.Omit = append(open.Omit, d.Header[i].Name)
	}
	return open, f.checkNames(track)
}

// checkNames checks that the mistakes listed in open.allow and the cases listed in open.skip exist.
func (f *file) checkNames(track *cases.Track) error {
	for i, id := range f.Open.Allow {
		if track.Find(id) < 0 || slices.Index(f.Open.Allow, id) < i {
			return f.errorAt("open.allow", "name each once; `"+
				suggest.Command("mistakes")+"` lists all", "%q is unknown or repeated", id)
		}
	}
	for _, name := range f.Open.Skip {
		file, err := track.Files.Open(strings.TrimSuffix(name, "/") + ".trace")
		if err != nil {
			return f.errorAt("open.skip", "`"+suggest.Command("cases")+"` lists all", "no case is called %q", name)
		}
		file.Close()
	}
	return nil
}
