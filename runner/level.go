package runner

import (
	"fmt"
	"strings"
)

// Level is a degree of confinement. Each level adds protections to the one before it. LevelAuto, the
// zero value, selects the strongest level that the machine allows.
type Level int

const (
	LevelAuto       Level = iota
	LevelNone             // only the wall-clock and output limits, and a separate process group
	LevelLimits           // adds rlimits and limits on all processes together; kills leftover processes
	LevelRestricted       // adds Landlock (file access) and seccomp (system calls)
	LevelFull             // adds separate Linux namespaces
)

var levelNames = map[Level]string{
	LevelAuto:       "auto",
	LevelNone:       "none",
	LevelLimits:     "limits",
	LevelRestricted: "restricted",
	LevelFull:       "full",
}

// Levels returns the levels other than LevelAuto, the strongest first.
func Levels() []Level {
	return []Level{LevelFull, LevelRestricted, LevelLimits, LevelNone}
}

// String returns the name that ParseLevel reads.
func (l Level) String() string {
	if name, ok := levelNames[l]; ok {
		return name
	}
	return fmt.Sprintf("Level(%d)", int(l))
}

// ParseLevel reads full, restricted, limits, none or auto.
func ParseLevel(name string) (Level, error) {
	for level, known := range levelNames {
		if known == name {
			return level, nil
		}
	}
	return LevelAuto, fmt.Errorf("confinement level %q is unknown; want one of auto, %s", name, joinLevels(Levels()))
}

func joinLevels(levels []Level) string {
	names := make([]string, len(levels))
	for i, level := range levels {
		names[i] = level.String()
	}
	return strings.Join(names, ", ")
}

// Confinement describes the level in force and what it does not enforce on this machine.
type Confinement struct {
	Level       Level
	Why         string   // the reason why no higher level is used; empty at LevelFull
	NotEnforced []string // the protections that are missing, such as "network"
}
