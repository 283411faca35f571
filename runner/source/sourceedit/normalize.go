package sourceedit

import "strings"

// UnixText returns a source without a byte order mark, with \n for each \r\n, and with exactly one \n at its end.
// That changes neither the numbers of its lines nor its meaning. A source that has only line breaks becomes empty.
func UnixText(source string) string {
	source = strings.TrimPrefix(source, "\ufeff")
	source = strings.TrimRight(strings.ReplaceAll(source, "\r\n", "\n"), "\n")
	if source == "" {
		return ""
	}
	return source + "\n"
}

// Normalize returns the [UnixText] of a source without the blanks at the ends of its lines, so that the way in which a
// file was saved changes no edit. It keeps the blanks in a string literal, which the program may print. It also keeps
// tabs, so that a fix is indented like its file; the rules see each as a space.
func (s Syntax) Normalize(source string) string {
	source = UnixText(source)
	lines := strings.Split(source, "\n")
	for i, code := range strings.Split(s.mask(source), "\n") {
		if !strings.HasSuffix(code, "#") {
			lines[i] = strings.TrimRight(lines[i], " \t")
		}
	}
	return strings.Join(lines, "\n")
}
