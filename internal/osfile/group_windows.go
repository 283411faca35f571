package osfile

// SharedGroup reports false, because on Windows a new file inherits the permissions of its folder.
func SharedGroup(string) (int, bool) { return 0, false }

// Share does nothing on Windows, which has no Unix groups.
func Share(string, int) error { return nil }
