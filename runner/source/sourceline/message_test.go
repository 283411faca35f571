package sourceline

import "testing"

func TestTheCauseOfACrashIsItsMessageAndNotAFrame(t *testing.T) {
	for _, row := range []struct{ before, message, after string }{
		{"", "a.rb:2:in `run': undefined method `leo' for nil (NoMethodError)", "\n  nil.leo\n  ^^^^\n\tfrom a.rb:4"},
		{"", "a.rb:1:in '<main>': undefined local variable 'xz' (NameError)", "Did you mean?  x"},
		{"", "/usr/bin/lua5.4: b.lua:2: attempt to index a nil value", "stack traceback:\n\t[C]: in ?"},
		{"", "PHP Fatal error:  Uncaught Error: no f() in c.php:2",
			"Stack trace:\n#0 {main}\n  thrown in c.php on line 2"},
		{"", "bad leo at d.pl line 1.", "\tmain::f() called at d.pl line 1"},
		{"", "Unhandled exception. System.Exception: boo", "   at P.Main() in o.cs:line 1"},
		{"", "Stack overflow.", "Repeated 523849 times:\n-----\n   at Program.F()"},
		{"throw \"boom\"\n^", "boom", "(Use `node --trace-uncaught ...` to show where)\n\nNode.js v20.20.2"},
		{"Traceback (most recent call last):\n  File \"l.py\", line 2", "Bad: x", ""},
		{"read 3 lines", "  no such broker", ""},
	} {
		if got := ErrorIn(row.before + "\n" + row.message + "\n" + row.after + "\n"); got != row.message {
			t.Errorf("got %q, want %q", got, row.message)
		}
	}
}
