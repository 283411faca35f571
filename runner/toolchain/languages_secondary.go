package toolchain

// secondaryLanguages returns the languages whose files often accompany a program in another
// language, as scripts or type declarations. They count only in a folder without another program,
// and a file with a shebang is run by that, whatever its extension.
func secondaryLanguages() []language {
	rows := []language{
		typeScript(),
		{
			name:          "C#",
			extensions:    []string{".cs"},
			needs:         []need{monoNeed(), mcsNeed()},
			build:         "{mcs} -out:{out}/program.exe {sources}",
			buildEnv:      monoEnv(),
			run:           "{mono} {out}/program.exe",
			runEnv:        monoEnv(),
			together:      true,
			notRestricted: true,
			entry:         `\bstatic\s.*\bMain\s*\(`,
			handBuild:     "mcs -out:{stem}.exe {sources}",
			handRun:       "mono {stem}.exe",
			sample:        "class Program { static void Main() { System.Console.WriteLine(System.Console.ReadLine()); } }",
			slug:          "csharp",
			references:    referenceRules{declaration: declarationOfVM},
		},
		{
			name:       "PHP",
			extensions: []string{".php"},
			needs:      []need{phpNeed()},
			build:      "{php}" + phpFlags + "-l {main}",
			run:        "{php}" + phpFlags + "{main}",
			mainStems:  []string{"index"},
			handRun:    "php {main}",
			sample:     "<?php echo fgets(STDIN);",
			slug:       "php",
			commands:   []string{"php"},
			references: referenceRules{fromWorkDir: true},
		},
		{
			name:       "Perl",
			extensions: []string{".pl"},
			needs:      []need{perlNeed()},
			build:      "{perl} -c {main}",
			run:        "{perl} {main}",
			handRun:    "perl {main}",
			sample:     "print scalar <STDIN>;",
			slug:       "perl",
			commands:   []string{"perl"},
			references: referenceRules{extensions: []string{".pm"}, imports: moduleImports, fromWorkDir: true},
		},
		{
			name:       "Lua",
			extensions: []string{".lua"},
			needs:      []need{luaNeed()},
			run:        "{lua} {main}",
			// Lua looks for modules in the working directory, which is not the program's folder.
			runEnv:     []string{"LUA_PATH={folder}/?.lua;;"},
			handRun:    "lua {main}",
			sample:     "print(io.read())",
			slug:       "lua",
			commands:   []string{"lua"},
			references: referenceRules{fromWorkDir: true},
		},
		{
			name:       "Bash",
			extensions: []string{".sh", ".bash"},
			needs:      []need{bashNeed()},
			// The syntax check does not run a script's own shopt.
			build:      "{bash} -O extglob -n {main}",
			run:        "{bash} {main}",
			handRun:    "bash {main}",
			sample:     "read -r line\necho \"$line\"",
			slug:       "bash",
			references: referenceRules{shell: true},
		},
	}
	for i := range rows {
		rows[i].secondary = true
	}
	return rows
}

// monoEnv keeps Mono from publishing its counters in /dev/shm, and from warning on
// standard output that a confined program may not set the priority of a thread.
func monoEnv() []string {
	return []string{"MONO_DISABLE_SHARED_AREA=1", "MONO_LOG_LEVEL=error", "MONO_LOG_DEST=/dev/null"}
}

// phpFlags send each warning to standard error once, whatever php.ini says.
const phpFlags = " -d display_errors=stderr -d log_errors=0 "

// monoSettings returns the files that map the names of Mono's native libraries.
func monoSettings() []string { return []string{"/etc/mono/config", "/etc/mono/4.5"} }

func monoNeed() need {
	return need{
		role: "mono", candidates: []string{"mono"}, settings: monoSettings(), install: "Mono", version: []string{"--version"},
		otherwise: "with .NET, publish the project (dotnet publish -o out), then: isrgrade check -- dotnet out/NAME.dll",
	}
}

func mcsNeed() need {
	return need{
		role: "mcs", candidates: []string{"mcs"}, beside: "mono", settings: monoSettings(),
		install: "Mono's C# compiler", version: []string{"--version"},
	}
}

// findPHP prints the interpreter and its configuration, without which it loads
// no extension, not even ctype. Debian links the files from another folder.
const findPHP = `echo PHP_BINARY, "\n", php_ini_loaded_file(), "\n", PHP_CONFIG_FILE_SCAN_DIR, "\n";
foreach (array_filter(explode(",", (string) php_ini_scanned_files())) as $file) echo realpath(trim($file)), "\n";`

func phpNeed() need {
	return need{
		role: "php", candidates: []string{"php"}, install: "PHP", version: []string{"--version"},
		probe: probe{args: []string{"-r", findPHP}, answer: toolThenFolders},
	}
}

func perlNeed() need {
	return need{role: "perl", candidates: []string{"perl"}, install: "Perl", version: []string{"--version"}}
}

func luaNeed() need {
	return need{role: "lua", candidates: []string{"lua", "lua5.4", "lua5.3"}, install: "Lua", version: []string{"-v"}}
}

func bashNeed() need {
	return need{role: "bash", candidates: []string{"bash"}, install: "Bash", version: []string{"--version"}}
}
