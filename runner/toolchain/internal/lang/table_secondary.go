package lang

import (
	"isrgrade/runner/toolchain/internal/installed"
)

// Secondary returns the languages whose files often accompany a program in another language, as
// scripts or type declarations. Their files are taken as the program only if the folder has no other
// program. If such a file has a shebang, the shebang decides how it is run, whatever its extension.
// [Language] explains the fields, and the placeholders in braces, such as {main} for the main file.
func Secondary() []Language {
	rows := []Language{
		TypeScript(),
		csharpLanguage(),
		phpLanguage(),
		{
			Name:             "Perl",
			Extensions:       []string{".pl"},
			Comments:         hashComments(),
			Needs:            []installed.Need{simpleNeed("perl", "Perl", "perl")},
			Build:            "{perl} -c {main}",
			Run:              "{perl} {main}",
			ManualRun:        "perl {main}",
			Sample:           "print scalar <STDIN>;",
			CourseID:         "perl",
			InterpreterNames: []string{"perl"},
			References:       References{Extensions: []string{".pm"}, Imports: moduleImports, LoadsFromWorkDir: true},

			BuildLoadsModules: true,
		},
		{
			Name:       "Lua",
			Extensions: []string{".lua"},
			Comments:   Comments{Line: []string{"--"}, BlockStart: "--[[", BlockEnd: "]]"},
			Needs:      []installed.Need{{Role: "lua", Candidates: []string{"lua", "lua5.4", "lua5.3"}, Install: "Lua", Version: []string{"-v"}}},
			Run:        "{lua} {main}",
			// Lua looks for modules in the working directory, which is not the program's folder.
			RunEnv:           []string{"LUA_PATH={folder}/?.lua;;"},
			ManualRun:        "lua {main}",
			Sample:           "print(io.read())",
			CourseID:         "lua",
			InterpreterNames: []string{"lua"},
			References:       References{LoadsFromWorkDir: true},
		},
		{
			Name:       "Bash",
			Extensions: []string{".sh", ".bash"},
			Comments:   hashComments(),
			Needs:      []installed.Need{simpleNeed("bash", "Bash", "bash")},
			// Enable extglob, because the syntax check does not execute a script's own "shopt -s
			// extglob".
			Build:      "{bash} -O extglob -n {main}",
			Run:        "{bash} {main}",
			ManualRun:  "bash {main}",
			Sample:     "read -r line\necho \"$line\"",
			CourseID:   "bash",
			References: References{IsShellScript: true},

			KeepsByteOrderMark: true,
		},
	}
	for i := range rows {
		rows[i].Secondary = true
	}
	return rows
}

func phpLanguage() Language {
	return Language{
		Name:             "PHP",
		Extensions:       []string{".php"},
		Comments:         Comments{Line: []string{"//", "#"}, BlockStart: "/*", BlockEnd: "*/"},
		Needs:            []installed.Need{phpNeed()},
		Build:            "{php}" + phpFlags + "-l {main}",
		Run:              "{php}" + phpFlags + "{main}",
		MainStems:        []string{"index"},
		ManualRun:        "php {main}",
		Sample:           "<?php echo fgets(STDIN);",
		CourseID:         "php",
		InterpreterNames: []string{"php"},
		References:       References{LoadsFromWorkDir: true},

		KeepsByteOrderMark: true,
	}
}

// phpFlags send each warning to standard error once, whatever php.ini says.
const phpFlags = " -d display_errors=stderr -d log_errors=0 "

// phpProbe is a PHP program that prints the paths of the interpreter and of its configuration files.
// Without those files PHP loads no extension, not even ctype. The program resolves links, because
// Debian links the files from another folder.
const phpProbe = `echo PHP_BINARY, "\n", php_ini_loaded_file(), "\n", PHP_CONFIG_FILE_SCAN_DIR, "\n";
foreach (array_filter(explode(",", (string) php_ini_scanned_files())) as $file) echo realpath(trim($file)), "\n";`

func phpNeed() installed.Need {
	return installed.Need{
		Role: "php", Candidates: []string{"php"}, Install: "PHP", Version: []string{"--version"},
		Probe: installed.Probe{Args: []string{"-r", phpProbe}, Parse: installed.ParseToolAndFolders},
	}
}
