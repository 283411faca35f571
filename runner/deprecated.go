package runner

// This file keeps the names of earlier releases compiling.

// Deprecated: Use RunSupervisorIfAsked.
func RunHelperIfAsked() { RunSupervisorIfAsked() }
