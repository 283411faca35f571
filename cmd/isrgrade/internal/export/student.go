package export

import (
	"bytes"
	"cmp"
	"fmt"
	"text/template"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/handout"
	"isrgrade/grader/result"
	"isrgrade/runner/toolchain/versions"
)

// StudentFolder describes the folder that an instructor hands out.
type StudentFolder struct {
	Graded Assignment // as the instructor grades it
	Public Assignment // without its hidden cases
	// Version is the release of isrgrade that students should install. Another may have other built-in cases.
	Version string
	// Starter is the program that students begin with. Its Name is empty if they choose a language themselves.
	Starter  File
	Language string // of the starter
	// OmitsStarter makes the README say how to get the starter; see [Destination.OmitsStarters].
	OmitsStarter bool
}

// readmeData is the input of the template for the README.md of a [StudentFolder].
type readmeData struct {
	config.Config
	Version, Starter string
	Edition          int // 0 if it has no effect
	Language         string
	Languages        string // all that the graders have, with their versions
	OmitsStarter     bool
	OutputPenalty    *result.Points           // nil if faults of output can cost all points
	Stages           []result.StageResult     // the visible parts, with the points that a student's check gives them
	InGrade          map[string]result.Points // the points of each part in the instructor's grade, by its id
	Hidden           *result.StageResult      // nil without hidden cases
	OnlyVariations   bool                     // whether each hidden case is a variation of a visible one
	MayGetHidden     bool                     // see [Assignment.MayGetDefaultSeed]
}

// Files returns the files that are wanted in the folder.
func (s StudentFolder) Files() ([]File, error) {
	files, err := s.Public.PublicFiles()
	if err != nil {
		return nil, err
	}
	readme, err := s.readme()
	if err != nil {
		return nil, fmt.Errorf("write the README: %w", err)
	}
	files = append(files, plainFile("README.md", readme))
	if s.Starter.Name != "" {
		files = append(files, File{Name: s.Starter.Name, Data: s.Starter.Data, Mode: 0o644, owner: starterOwner})
	}
	return files, nil
}

// readme returns the steps for a student and the points of this assignment, followed by the handout.
func (s StudentFolder) readme() ([]byte, error) {
	hidden := s.Graded.config.Suites.Hidden
	total := s.Graded.config.Total()
	data := readmeData{
		Config: s.Public.config, Version: s.Version, Starter: s.Starter.Name,
		Stages:  total.Stages(s.Public.settings.Suite.Stages()),
		InGrade: map[string]result.Points{}, OnlyVariations: hidden.Vary && hidden.Dir == "",
		Language: s.Language, OmitsStarter: s.OmitsStarter, Edition: s.Public.config.EditionInUse(),
		MayGetHidden: s.Graded.MayGetDefaultSeed,
		Languages:    versions.Text(),
	}
	if percent := s.Public.settings.Suite.OutputPenalty(); percent != nil {
		data.OutputPenalty = new(total.Of(*percent))
	}
	for _, stage := range total.Stages(s.Graded.settings.Suite.Stages()) {
		data.InGrade[stage.ID] = stage.MaxScore
		if stage.ID == config.HiddenPart {
			data.Hidden = &stage
		}
	}
	page, err := template.ParseFS(templates, "templates/student/README.md")
	if err != nil {
		return nil, err
	}
	var text bytes.Buffer
	if err := page.Execute(&text, data); err != nil {
		return nil, err
	}
	exercise, err := handout.Markdown(s.Public.Track())
	exercise = handout.WithTotal(exercise, s.Public.Track(), total)
	return append(text.Bytes(), handout.ForFolder(exercise, cmp.Or(s.Starter.Name, "leader.py"))...), err
}
