package class

import "isrgrade/grader/internal/archive"

// RefusedError says that a submission must not be read, such as an unsafe archive.
//
// Deprecated: No function returns it. Such a submission gets the verdict compile_error.
type RefusedError archive.RefusedError

func (e *RefusedError) Error() string { return (*archive.RefusedError)(e).Error() }
