package result

// Source is the source code of a submission, for its page.
type Source struct {
	Files     []SourceFile `json:"files"`
	Truncated bool         `json:"truncated,omitempty"` // whether part of the source was left out of Files
}

// SourceFile is one file of a Source.
type SourceFile struct {
	Name string `json:"name"`
	Text string `json:"text"`
}
