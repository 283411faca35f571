package class

// This file keeps the names of earlier releases compiling.

// Deprecated: Use OtherSettingsError.
type OtherWayError = OtherSettingsError

// RefusedError reports that a submission must not be read, such as an unsafe archive.
//
// Deprecated: No function returns it. Such a submission gets the verdict compile_error.
type RefusedError struct {
	Subject, What, Remedy string
}

func (e *RefusedError) Error() string { return e.Subject + ": " + e.What + "; " + e.Remedy }
