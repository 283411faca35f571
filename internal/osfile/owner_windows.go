package osfile

// IsForeign reports false on Windows, where an administrator's files usually belong to a group instead of a user.
func IsForeign(string) bool { return false }
