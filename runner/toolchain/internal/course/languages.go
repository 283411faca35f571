package course

import (
	"cmp"
	"fmt"
	"strings"

	"isrgrade/internal/suggest"
	"isrgrade/internal/textfmt"
	"isrgrade/runner/toolchain/internal/failure"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/recipe"
)

// commands holds the build and run commands for languages that the course "Build Kafka" offers but
// isrgrade cannot build. They come from the course's script run_tests.sh. FILE stands for the entry
// point, the program's main file.
var commands = map[string]struct{ build, run string }{
	"assembly": {"nasm -felf64 FILE -o .prog.o && ld .prog.o -o .prog", "./.prog"},
	"basic":    {"fbc -x .prog FILE", "./.prog"},
	"clojure":  {"", "clojure -M FILE"},
	"cobol":    {"cobc -xF -o .prog FILE", "./.prog"},
	"d":        {"dmd -of=.prog FILE", "./.prog"},
	"elixir":   {"", "elixir FILE"},
	"erlang":   {"", "escript FILE"},
	"fortran":  {"gfortran -O2 -o .prog FILE", "./.prog"},
	"fsharp":   {"", "dotnet fsi FILE"},
	"groovy":   {"", "groovy FILE"},
	"haskell":  {"", "runghc FILE"},
	"lisp":     {"", "sbcl --script FILE"},
	"objc":     {"cc -o .prog FILE", "./.prog"},
	"ocaml":    {"", "ocaml FILE"},
	"octave":   {"", "octave -qf FILE"},
	"pascal":   {"fpc -o.prog FILE", "./.prog"},
	"r":        {"", "Rscript FILE"},
	"scala":    {"", "scala FILE"},
	"swift":    {"", "swift FILE"},
	"vbnet":    {"vbnc -out:.prog.exe FILE", "mono .prog.exe"},
}

// buildRecipe returns the recipe that builds the entry point as the only source. If the manifest names
// no language, the language is inferred from the file's extension.
func (c Course) buildRecipe() (recipe.Recipe, error) {
	l, ok := lang.OfFile(c.Entrypoint)
	if c.Language != "" {
		l, ok = lang.Find(func(l lang.Language) bool { return l.CourseID == c.Language })
	}
	if !ok {
		return recipe.Recipe{}, c.unsupported()
	}
	l.Build = cmp.Or(l.CourseBuild, l.Build)
	return recipe.Recipe{Language: l, Sources: []string{c.Entrypoint}, IsCourseEntryPoint: true}, nil
}

// unsupported returns the error for a language that isrgrade cannot build. The error suggests a
// command with which to check such a program. It names no folder, because the reports that students
// receive must not show paths on the grader's machine.
func (c Course) unsupported() error {
	known, found := commands[c.Language]
	if !found {
		return &failure.UsageError{What: fmt.Sprintf("%s names the language %.40q, which isrgrade does not know", ManifestName, c.Language),
			Remedy: "build the program if it needs that, and give the command that runs it: " +
				suggest.Example("check -- COMMAND")}
	}
	withFile := strings.NewReplacer("FILE", textfmt.POSIXWord(fileinfo.AsArgument(c.Entrypoint))).Replace
	line := suggest.Example("check -- %s", suggest.Quoted(withFile(known.run)))
	if known.build != "" {
		line = suggest.Then(withFile(known.build), line)
	}
	// The missing language is a limitation of isrgrade. Machine is set so that it does not cost the
	// student points when a class is graded.
	return &failure.UsageError{What: "isrgrade does not build " + c.Language + " programs itself", Machine: true,
		Remedy: "in the course folder, run: " + line}
}
