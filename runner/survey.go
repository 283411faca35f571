package runner

import "context"

// Report lists the levels of confinement that a machine allows.
type Report struct {
	Taken  Level         // the level that LevelAuto selects
	Levels []LevelReport // the strongest first
	Facts  []Fact        // the machine's relevant settings
}

// LevelReport is the result of trying one level.
type LevelReport struct {
	Level       Level
	Available   bool
	Why         string   // the reason if it is not available
	Remedy      string   // how to make the level available, if a way is known
	NotEnforced []string // the protections that the level lacks on this machine
}

// Fact is the name and value of a setting of the machine that affects confinement, such as the kernel's version. It is
// meant to be shown to the user.
type Fact struct{ Name, Value string }

// Survey tries every level of confinement and reports which ones work on this machine. It takes about
// as long as opening a runner for each level.
func Survey(ctx context.Context, options Options) Report {
	report := Report{Facts: surveyFacts(), Taken: LevelNone}
	for _, level := range Levels() {
		options.Level = level
		result := surveyLevel(ctx, options)
		if result.Available {
			report.Taken = max(report.Taken, level)
		}
		report.Levels = append(report.Levels, result)
	}
	return report
}

func surveyLevel(ctx context.Context, options Options) LevelReport {
	report := LevelReport{Level: options.Level}
	r, err := Open(ctx, options)
	if err == nil {
		report.NotEnforced = r.Confinement().NotEnforced
		err = r.Close()
	}
	if err != nil {
		report.Why, report.Remedy = err.Error(), remedy(options.Level)
		return report
	}
	report.Available = true
	return report
}
