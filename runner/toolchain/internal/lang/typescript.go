package lang

import (
	"net/url"
	"path/filepath"
	"strings"

	"isrgrade/runner/driver"
	"isrgrade/runner/source/scan"
	"isrgrade/runner/source/sourceedit"
	"isrgrade/runner/source/sourceline"
	"isrgrade/runner/toolchain/internal/installed"
)

// TypeScript returns the table entry for TypeScript. Node.js runs a program itself, without type checking. For one that
// needs more, such as an enum, see [tsx].
func TypeScript() Language {
	return Language{
		Name:       "TypeScript",
		Extensions: []string{".ts", ".mts", ".cts"},
		Comments:   scan.CComments(),
		Literals:   scan.JavaScript,
		Needs:      []installed.Need{nodeNeed()},
		Build:      "{node} {main}",
		BuildEnv:   []string{"NODE_OPTIONS=--import=data:text/javascript," + url.PathEscape(loadOnly)},
		Run:        "{node} {main}",
		MainStems:  []string{"index"},
		ManualRun:  "node {main}",
		Sample:     "const out: NodeJS.WriteStream = process.stdout;\nprocess.stdin.pipe(out);",
		CourseID:   "typescript",
		References: nodeReferences(typeScriptFiles),
		Variants:   []Variant{tsx()},

		BuildLoadsModules: true,
		WarmStart:         driver.NodeWarm,
		WarmNote:          driver.NodeWarmNote,
		Diagnostics: Diagnostics{
			ParseStack: sourceline.NodeStack, FindLoop: sourceline.NodeLoop, EditSyntax: sourceedit.JavaScript(),
			QuickBuildReplacements: []string{"{node} {main}", ""}, // a run finds the errors that this check would
		},
	}
}

// loadOnly is a module that makes Node.js parse and link the program, and exit before its first statement. The flag
// --check would not follow the imports.
const loadOnly = `import { pathToFileURL } from "node:url";
Error.stackTraceLimit = 0;
const main = JSON.stringify(pathToFileURL(process.argv[1]));
const both = 'import "data:text/javascript,process.exit()"; import ' + main;
await import("data:text/javascript," + encodeURIComponent(both)).catch((error) => {
  console.error(error.stack);
  process.exit(1);
});`

// IsDeclarationFile reports whether a file is named like the declarations of TypeScript, which have no code.
func IsDeclarationFile(name string) bool {
	return TypeScript().MatchesFile(name) && strings.HasSuffix(name, ".d"+filepath.Ext(name))
}

// TypeScriptName returns the name of the source from which tsc makes a JavaScript file, such as x.mts for x.mjs.
func TypeScriptName(name string) string { return strings.TrimSuffix(name, "js") + "ts" }
