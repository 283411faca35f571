package submission

import (
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// The program is right in the first stage if the set that replaces SET keeps two objects.
const javaWithSet = `import java.util.*;
public class Main {
    public static void main(String[] args) {
        Set<Object> set = SET;
        set.addAll(List.of(new Object(), new Object()));
        Scanner in = new Scanner(System.in);
        long leo = 0;
        String isr = "";
        while (set.size() == 2 && in.hasNextLine()) {
            String[] w = in.nextLine().split(" ");
            if (w[0].equals("REPLICAS")) isr = String.join(",", Arrays.copyOfRange(w, 1, w.length));
            if (w[1].equals("APPEND")) leo += Long.parseLong(w[2]);
            if (w[1].equals("STATUS")) System.out.println(w[0] + " LEO=" + leo + " HW=0 ISR=" + isr + " WRITES=OK");
        }
    }
}
`

func TestIntegrationAJavaProgramThatNeedsDistinctHashesKeepsItsPoints(t *testing.T) {
	tier.Integration(t)
	if _, err := exec.LookPath("javac"); err != nil {
		t.Skip(err)
	}
	g, _ := newGrader(t)
	g.Suite = g.Suite.Only(func(c cases.Case) bool { return strings.HasSuffix(c.Name, "appends-add-up") })
	g.Toolchain.Tools, g.Options.DiffOnly = toolchain.NewTools(os.Getenv("PATH")), true
	for set, hasSameHashes := range map[string]bool{
		"new HashSet<>()": true,
		"new TreeSet<>(Comparator.comparingInt(System::identityHashCode))": false,
	} {
		program := fileSubmission(t, "Main.java", strings.Replace(javaWithSet, "SET", set, 1))
		r, err := g.Grade(t.Context(), []runner.Runner{openRunner(t)}, program, "ada", nil)
		if err != nil || r.Verdict != result.Accepted {
			t.Fatalf("%s: the verdict is %s, %v", set, r.Verdict, err)
		}
		if slices.Contains(r.ByHand.Run, "-XX:hashCode=2") != hasSameHashes {
			t.Errorf("%s: the command to try is %q", set, r.ByHand.Run)
		}
	}
}
