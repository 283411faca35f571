// Package cmdflag defines the flags that several commands share, reads their values, and completes them in a shell.
// A function that is named after a flag, such as [Track], returns its definition.
package cmdflag

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/url"
	"path"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/urfave/cli/v2"

	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/autograde"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/runner"
)

func Visibility() cli.Flag {
	values := autograde.Visibilities()
	return &cli.StringFlag{Name: "hidden-visibility", Value: values[0], Usage: "`WHEN` Gradescope shows hidden cases: " + strings.Join(values, ", ")}
}

func Deadline() cli.Flag {
	return &cli.DurationFlag{
		Name: "deadline", Usage: "stop grading a submission after this `TIME`, and count the cases that were run",
		DefaultText: "9m on Gradescope, 12m on Classroom 50",
	}
}

// DeadlineOf returns --deadline, or fallback without that flag.
func DeadlineOf(ctx *cli.Context, fallback time.Duration) (time.Duration, error) {
	if ctx.IsSet("deadline") && ctx.Duration("deadline") < time.Second {
		return 0, usage.Errorf("--deadline is %v; give 1s or more, as in 9m", ctx.Duration("deadline"))
	}
	return cmp.Or(ctx.Duration("deadline"), fallback), nil
}

// Exercise returns the flags with which an instructor chooses the exercise and its cases.
func Exercise() []cli.Flag {
	return []cli.Flag{
		Track(), Dialect(),
		&cli.Uint64Flag{Name: "hidden-seed", Usage: "add hidden cases generated from this `SEED`; those of isrgrade init are fairer", DefaultText: "none"},
		&cli.StringFlag{Name: "hidden", Usage: "add the trace files in `DIR` as hidden cases"},
		Random(),
		&cli.Uint64Flag{Name: "seed", Value: config.DefaultSeed, Usage: "`SEED` of the random cases"},
		Cases(), Strict(),
	}
}

// Suite returns the flags that autograde and the exports of autograders share with batch.
func Suite() []cli.Flag { return append(Exercise(), Show(), Timeout()) }

func Show() cli.Flag {
	return &cli.StringFlag{Name: "show", Value: string(config.DefaultShow), Usage: "`WHAT` students see of hidden cases: full, actual, hint or none"}
}

// Given returns those of the named flags that the user gave, with their values, so that a suggestion can repeat them.
func Given(ctx *cli.Context, names ...string) (words []string) {
	for _, name := range names {
		if ctx.IsSet(name) {
			words = append(words, "--"+name, ctx.String(name))
		}
	}
	return words
}

// Repeated returns all flags that the user gave, in the order of their names, so that a suggestion can repeat the
// command. The argument changes has further flags and other values, and omit names the flags to leave out.
func Repeated(ctx *cli.Context, changes map[string]string, omit ...string) (words []string) {
	values := map[string][]string{}
	for _, flag := range ctx.Command.Flags {
		name := flag.Names()[0]
		if !ctx.IsSet(name) || slices.Contains(omit, name) {
			continue
		}
		values[name] = []string{fmt.Sprint(ctx.Value(name))}
		if _, isList := flag.(*cli.StringSliceFlag); isList {
			values[name] = ctx.StringSlice(name)
		}
	}
	for name, value := range changes {
		values[name] = []string{value}
	}
	for _, name := range slices.Sorted(maps.Keys(values)) {
		_, isToggle := ctx.Value(name).(bool)
		for _, value := range values[name] {
			switch {
			case !isToggle:
				words = append(words, "--"+name, value)
			case value == "true":
				words = append(words, "--"+name)
			default:
				words = append(words, "--"+name+"=false")
			}
		}
	}
	return words
}

// Category puts flags into a category, which is a heading in the help. It uses reflection, because every flag type of the
// cli package has a field Category but no method to set it.
func Category(category string, flags ...cli.Flag) []cli.Flag {
	for _, flag := range flags {
		reflect.ValueOf(flag).Elem().FieldByName("Category").SetString(category)
	}
	return flags
}

// Toggle returns a boolean flag whose help omits the default.
func Toggle(name, usage string) cli.Flag {
	return &cli.BoolFlag{Name: name, Usage: usage, DisableDefaultText: true}
}

func Confine() cli.Flag {
	return &cli.StringFlag{Name: "confine", Value: runner.LevelAuto.String(), Usage: "`LEVEL` of confinement (the sandbox): full, restricted, limits, none or auto"}
}

func AllowRead() cli.Flag {
	return &cli.StringSliceFlag{Name: "allow-read", Usage: "let the program and its tools read `PATH` as well (repeatable)"}
}

func Config() cli.Flag {
	return &cli.StringFlag{
		Name: "config", Usage: "read the settings from the YAML `FILE`, or from none if it is \"\"; flags override it",
		DefaultText: config.FileName,
	}
}

// GivenConfig is like [Config], for a command that does not look for a file.
func GivenConfig() cli.Flag {
	return &cli.StringFlag{Name: "config", Usage: "read the settings from the YAML `FILE`; flags override it"}
}

func Fresh() cli.Flag {
	return Toggle("fresh", "start Python, Node.js or Java anew for every case (slower)")
}

func Strict() cli.Flag {
	return Toggle("strict", "require exact output, including line endings, spaces and the order of the ISR")
}

func Timeout() cli.Flag {
	return &cli.DurationFlag{Name: "timeout", Value: runner.DefaultLimits().CPU, Usage: "limit each run to this much processor `TIME`"}
}

func Random() cli.Flag {
	return &cli.IntFlag{Name: "random", Usage: "add this `NUMBER` of random cases", DefaultText: "none"}
}

func Cases() cli.Flag {
	return &cli.StringFlag{Name: "cases", Usage: "use the trace files in `DIR` (or one file) instead of the built-in ones"}
}

func Seed() cli.Flag {
	return &cli.Uint64Flag{Name: "seed", Usage: "`SEED` of the random cases", DefaultText: "a new seed, which is printed"}
}

// SeedOf returns --seed, or a new random seed.
func SeedOf(ctx *cli.Context) uint64 {
	if ctx.IsSet("seed") {
		return ctx.Uint64("seed")
	}
	const maxSeed = 1_000_000 // short enough to retype
	return 1 + rand.Uint64N(maxSeed)
}

func Track() cli.Flag {
	return &cli.StringFlag{Name: "track", Value: tracks.Default, Usage: "`ID` of the exercise: " + strings.Join(tracks.IDs(), ", ")}
}

func Site() cli.Flag {
	return &cli.StringFlag{Name: "site", Usage: "link HTML reports to the playground at `ADDRESS` (see isrgrade export site)"}
}

// SiteOf validates a URL and returns that of the site's folder, without a trailing slash. The URL may be that of any
// page of the site, as a browser shows it. The argument where names the flag or the key that has given it.
func SiteOf(where, given string) (string, error) {
	address, err := url.Parse(given)
	if err != nil || given != "" && !slices.Contains([]string{"http", "https", "file"}, address.Scheme) {
		return "", usage.Errorf("%s is %q; give the whole address of the site, as in "+
			"https://example.edu/replication", where, given)
	}
	folder, _, _ := strings.Cut(given, "#")
	folder, _, _ = strings.Cut(folder, "?")
	if strings.HasSuffix(address.Path, ".html") {
		folder, _ = path.Split(folder)
	}
	return strings.TrimSuffix(folder, "/"), nil
}

func Dialect() cli.Flag {
	return &cli.StringFlag{Name: "dialect", Usage: "format of input and output: handout, course, or a `FILE` that describes one"}
}

// TrackArgs returns the words "--track ID" for a command line that isrgrade prints for the user to run. It returns nil if
// they are not needed, because the configured track is the one of the settings file or, if no file names one, the default.
func TrackArgs(cfg config.Config) []string {
	if cfg.Track == cfg.TrackWithoutFlag() {
		return nil
	}
	return []string{"--track", cfg.Track}
}
