package export

// GradescopeKind is the only export that can have hidden cases.
const GradescopeKind Kind = "gradescope"

// DefaultSeed returns the hidden seed of an autograder that has variations but was exported without a settings file,
// and otherwise nil. An update keeps that seed, since it is stored nowhere else.
func (d Destination) DefaultSeed() *uint64 {
	_, hadFile := d.LastFlags()["config"]
	settings := d.Settings()
	if hadFile || d.LastFlags() == nil || settings == nil || !settings.Suites.Hidden.Vary {
		return nil
	}
	return settings.Suites.Hidden.Seed
}
