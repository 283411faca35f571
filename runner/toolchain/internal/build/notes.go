package build

import (
	"fmt"
	"regexp"
)

var (
	// undeclaredCall matches what gcc and clang print about a call of an undeclared function, and captures its name.
	undeclaredCall = regexp.MustCompile(
		`(?:implicit declaration of|implicitly declaring library|call to undeclared(?: library)?)` +
			` function \W{1,3}(\w{1,40})`)
	// suggestedHeader captures the header that they advise for a function or a type.
	suggestedHeader = regexp.MustCompile(
		`note: (?:include \W{0,3}|include the header |.*is defined in header \W{0,3})(<[\w/]{1,30}(?:\.h)?>)`)
	// unknownAlgorithm captures a function of <algorithm> in an error. The compilers often advise no header for these.
	unknownAlgorithm = regexp.MustCompile(`error: (?:no matching function for call to |no member named |` +
		`use of undeclared identifier )?\W{1,3}((?:find|count|remove|copy)(?:_if)?|(?:stable_)?sort|` +
		`(?:min|max)_element|(?:all|any|none)_of|(?:lower|upper)_bound|binary_search|reverse|unique|` +
		`transform|for_each)\b`)
	unknownLimits      = regexp.MustCompile(`error: .*\bnumeric_limits\b`)
	repeatedDefinition = regexp.MustCompile(`(?:multiple definition of |duplicate symbol:? )\W{0,3}_?(\w{1,40})`)
	goVersionError     = regexp.MustCompile(`go\.(?:mod|work) requires go >=|check go\.mod\)`)
	firstError         = regexp.MustCompile(`(?m)^(?:\./)?(.{1,80}?:\d+):\d+: error: (.{1,120}?)(?: \[-W.*)?\r?$`)
)

// Notes tells the student what some compilers reject in a program that has been built.
func (r Result) Notes() []string {
	const someCompilers = "Only some compilers accept this program. "
	output := string(r.Output) + string(r.firstRejection)
	include := "the missing #include"
	header := suggestedHeader.FindStringSubmatch(output)
	if header != nil {
		include = "#include " + header[1]
	}
	if match := undeclaredCall.FindStringSubmatch(output); match != nil {
		const note = "%s is called before it is declared, which newer compilers reject. " +
			"Add %s, or declare the function."
		return []string{fmt.Sprintf(note, match[1], include)}
	}
	var notes []string
	if match := unknownAlgorithm.FindSubmatch(r.firstRejection); match != nil {
		notes = append(notes, fmt.Sprintf(someCompilers+"Add #include <algorithm> for %s.", match[1]))
	}
	if unknownLimits.Match(r.firstRejection) && (header == nil || header[1] != "<limits>") {
		notes = append(notes, someCompilers+"Add #include <limits> for numeric_limits.")
	}
	if header != nil && r.firstRejection != nil && header[1] != "<algorithm>" {
		notes = append(notes, someCompilers+"Add "+include+".")
	}
	if match := repeatedDefinition.FindSubmatch(r.Rejection); match != nil {
		const note = "The variable %s is defined in several files. " +
			"Declare it with extern in a header, and define it once."
		notes = append(notes, fmt.Sprintf(someCompilers+note, match[1]))
	}
	if goVersionError.Match(r.Rejection) {
		notes = append(notes, "The program does not build here with the version of Go that go.mod names, "+
			"so the installed version was used.")
	}
	if match := firstError.FindSubmatch(r.Rejection); match != nil && notes == nil {
		notes = append(notes, fmt.Sprintf(someCompilers+"Correct %s: %s", match[1], match[2]))
	}
	return notes
}
