package class

// This file keeps the names of earlier releases compiling.

// Deprecated: Use OtherSettingsError.
type OtherWayError = OtherSettingsError
