package sourceedit

import (
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
)

const fewerHeadersFile = "isrgrade_headers.h"

var includesAllHeaders = regexp.MustCompile(`(?m)^[ \t]*#[ \t]*include[ \t]*[<"]bits/stdc\+\+\.h[>"]`)

// standardHeaders has a line for each header of C++ that programs often need, with a pattern for the names that it declares.
// A header without a pattern is small, or nearly always needed.
const standardHeaders = `algorithm
cassert
cctype
climits
cstdint
cstdio
cstdlib
cstring
limits
string
utility
array array
bitset bitset
cmath f?abs|floor|ceil|l*round|pow|sqrt
deque deque
functional function
iomanip setw|setfill|setprecision
iostream cin|cout|cerr|clog|[io]stream
iterator [io]stream_iterator
list list
map (multi)?map
memory \w+_ptr|make_unique|make_shared
numeric accumulate|iota
optional optional
queue (priority_)?queue
set (multi)?set
sstream [io]?stringstream
stack stack
stdexcept \w+_error|invalid_argument|out_of_range
tuple tuple|tie
unordered_map unordered_map
unordered_set unordered_set
vector vector
`

// ReduceHeaders replaces <bits/stdc++.h> in the files of a program by the headers that it seems to need, which compile
// several times faster. It adds a file, so that all lines keep their numbers, and reports whether it has changed anything.
// The program may no longer compile.
func ReduceHeaders(files map[string]string) bool {
	all := strings.Join(slices.Collect(maps.Values(files)), "\n")
	if !includesAllHeaders.MatchString(all) {
		return false
	}
	var includes strings.Builder
	for line := range strings.Lines(standardHeaders) {
		header, names, _ := strings.Cut(strings.TrimSpace(line), " ")
		if regexp.MustCompile(`\b(` + names + `)\b`).MatchString(all) {
			includes.WriteString("#include <" + header + ">\n")
		}
	}
	for name, text := range maps.Clone(files) {
		files[name] = includesAllHeaders.ReplaceAllString(text, `#include "`+fewerHeadersFile+`"`)
		files[path.Join(path.Dir(name), fewerHeadersFile)] = includes.String()
	}
	return true
}
