package gradesheet

import (
	"path"
	"strings"
)

// userName returns the id under which to look up a submission that no platform has named. Its own id is permanent, and
// so may be shorter or longer than the user name: hw-jan-li gets "li" while all user names begin with "jan-", and a
// later hw-li then gets "hw-li". The longest name that the list knows is the right one.
func (m Matcher) userName(s Author) string {
	name := s.DownloadName
	if s.IsGroupMember || s.ID != name && !strings.HasSuffix(name, "-"+s.ID) {
		return s.ID
	}
	candidates := []string{name}
	if s.IsFile || path.Ext(name) == ".zip" { // in a folder's name, a dot may be part of a login
		candidates = append(candidates, strings.TrimSuffix(name, path.Ext(name)))
	}
	var suffixes []string
	for _, rest, found := strings.Cut(name, "-"); found; _, rest, found = strings.Cut(rest, "-") {
		suffixes = append(suffixes, rest)
		isLikeOthers := m.shortIDs[rest] || m.prefixes[strings.TrimSuffix(name, rest)]
		if rest == s.ID || s.ID == name && isLikeOthers {
			candidates = append(candidates, suffixes...)
			break
		}
	}
	for _, candidate := range candidates {
		if m.lookup(m.list.columns.keys, []string{normalizeKey(candidate)}).Students != nil {
			return candidate
		}
	}
	return s.ID
}
