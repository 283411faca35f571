package osfile

import "os"

// SharedGroup reports whether new files in a folder are meant to be shared with the folder's Unix group. On Windows it
// always reports false, because a new file inherits the permissions of its folder.
func SharedGroup(string) (int, bool) { return 0, false }

// Share does nothing on Windows, which has no Unix groups.
func Share(string, int) error { return nil }

// MakePrivate does nothing on Windows, where a file inherits its permissions from its folder.
func MakePrivate(*os.File) {}

func belongsToTeam(string) bool { return false }
