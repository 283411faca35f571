package play

import "net/url"

// Address returns the URL that opens a trace in the playground with the given mistakes
// enabled. page is the playground's own URL, such as "play.html".
func Address(page, track, trace string, mistakes ...string) string {
	fragment := "track=" + url.QueryEscape(track)
	separator := "&mistakes="
	for _, id := range mistakes {
		fragment += separator + url.QueryEscape(id)
		separator = ","
	}
	return page + "#" + fragment + "&trace=" + url.QueryEscape(trace)
}
