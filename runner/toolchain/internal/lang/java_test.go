package lang

import "testing"

// javac names the class of a compact source after its file, and rejects a member class of the same name.
func TestACompactSourceGetsAFileNameThatJavacAccepts(t *testing.T) {
	const compact = "void main() { var leader = new Scanner(System.in); }\n"
	for _, test := range []struct{ name, source, want string }{
		{"leader.java", compact, "leader.java"},
		{"ada-example.java", compact, "Main.java"},
		{"Main (1).java", compact, "Main.java"},
		{"3.java", compact, "Main.java"},
		{"final.java", compact, "Main.java"},
		{"Scanner.java", compact, "Main.java"},
		{"Replica.java", "record Replica(int id) {}\n" + compact, "Main.java"},
		{"Isr.java", "public record Replica(int id) {}\n" + compact, "Isr.java"},
		{"Main.java", "class Main {}\n" + compact, "MainProgram.java"},
		{"log.java", "class log {}\n" + compact, "Main.java"},
		{"hw-3.java", "class Isr { " + compact + "}", "hw-3.java"},
		{"hw-3.java", "// void main()\npublic class Isr { " + compact + "}", "Isr.java"},
	} {
		if got := javaFileName(test.name, []byte(test.source)); got != test.want {
			t.Errorf("%s with %q: got %s, want %s", test.name, test.source, got, test.want)
		}
	}
}
