// Package portability explains why a program that works on a student's computer fails on a Linux grader.
package portability

// PythonModule returns a clause that says why a Linux grader may lack a module of Python's standard library. It
// returns "" for all other modules.
func PythonModule(name string) string {
	switch name {
	case "tkinter", "_tkinter", "turtle", "turtledemo", "idlelib":
		return "Python on Linux often lacks tkinter and the modules that need it, such as turtle"
	case "msvcrt", "nt", "winreg", "winsound", "_winapi":
		return "the module " + name + " exists only on Windows"
	}
	return ""
}
