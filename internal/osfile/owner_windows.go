package osfile

// HasOtherOwner reports false on Windows, where an administrator's files usually belong to a group instead of a user.
func HasOtherOwner(string) bool { return false }
