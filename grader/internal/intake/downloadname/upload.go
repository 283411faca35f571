package downloadname

// Upload is one file, folder or archive.
type Upload struct {
	Path    string `json:"-"`
	As      string `json:"-"`                 // the name that the student gave it
	Item    string `json:"item"`              // its name in the class's folder
	Attempt int    `json:"attempt,omitempty"` // the attempt's number, from 0; an attempt is the uploads handed in together
	Late    bool   `json:"late,omitempty"`
	// Numbered reports whether the platform may have added a version number to the file name in [Upload.As], as in
	// leader-1.py.
	Numbered bool `json:"-"`
	// Number is Canvas's number of the file, which grows with each upload. It is 0 on other platforms.
	Number int64 `json:"-"`
}
