package setup

import (
	"fmt"
	"os"
	"strings"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/internal/osfile"
)

// UnreadConfig returns a warning if the current folder has a grading.yaml that --config does not name, and whose settings
// would give other grades than cfg does. Otherwise it returns "". The commands batch and export read that file only if
// --config names it. Earlier releases did the same, so reading it automatically would change the results of existing command
// lines.
func UnreadConfig(cfg config.Config) string {
	if info, err := os.Stat(ConfigName); err != nil || !info.Mode().IsRegular() || osfile.SameFile(cfg.GivenFile(), ConfigName) {
		return ""
	}
	const advice = "to use it, give --config " + ConfigName
	unread, err := config.Load(ConfigName, "")
	if err != nil {
		return fmt.Sprintf("%s in the current folder is not used; %s", ConfigName, advice)
	}
	keys := config.DifferentKeys(cfg, unread)
	if len(keys) == 0 {
		return ""
	}
	return fmt.Sprintf("%s in the current folder is not used, and has other settings (%s); %s", ConfigName, strings.Join(keys, ", "), advice)
}
