package submission

import (
	"context"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"isrgrade/cases"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// The program is right in the first stage if the condition that replaces WORKS holds, and FIRST is 0.
const javaOfFirstStage = `import java.util.*;
public class Main {
    static Set<Object> filled(Set<Object> set, int objects) {
        while (objects-- > 0) set.add(new Object());
        return set;
    }
    public static void main(String[] args) {
        boolean works = WORKS;
        Scanner in = new Scanner(System.in);
        long leo = FIRST;
        String isr = "";
        while (works && in.hasNextLine()) {
            String[] w = in.nextLine().split(" ");
            if (w[0].equals("REPLICAS")) isr = String.join(",", Arrays.copyOfRange(w, 1, w.length));
            if (w[1].equals("APPEND")) leo += Long.parseLong(w[2]);
            if (w[1].equals("STATUS")) System.out.println(w[0] + " LEO=" + leo + " HW=0 ISR=" + isr + " WRITES=OK");
        }
    }
}
`

// javacCounter counts the starts of a compiler for the student's program.
type javacCounter struct {
	runner.Runner
	starts *atomic.Int64
}

func (c javacCounter) Run(ctx context.Context, s runner.Spec, in []byte, l runner.Limits) (runner.Outcome, error) {
	if slices.Contains(s.Argv, "./Main.java") || slices.Contains(s.Argv, "isrgrade.Driver$Compiler") {
		c.starts.Add(1)
	}
	return c.Runner.Run(ctx, s, in, l)
}

// javaGrader returns a grader for one case of the first stage.
func javaGrader(t *testing.T) Grader {
	tier.Integration(t)
	if _, err := exec.LookPath("javac"); err != nil {
		t.Skip(err)
	}
	g, _ := newGrader(t)
	g.Suite = g.Suite.Only(func(c cases.Case) bool { return strings.HasSuffix(c.Name, "appends-add-up") })
	g.Toolchain.Tools = toolchain.NewTools(os.Getenv("PATH"))
	return g
}

func gradeJava(t *testing.T, g Grader, works, first string, compilers *atomic.Int64) result.Result {
	source := strings.NewReplacer("WORKS", works, "FIRST", first).Replace(javaOfFirstStage)
	runners := []runner.Runner{javacCounter{openRunner(t), compilers}}
	r, err := g.Grade(t.Context(), runners, fileSubmission(t, "Main.java", source), "ada", nil)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestIntegrationAJavaProgramFailsOnlyIfPlainJavaFailsToo(t *testing.T) {
	g := javaGrader(t)
	g.Options.ScoreOnly, g.Options.Limits.CPU = true, time.Second
	for _, test := range []struct {
		name, works, first string
		want               result.Verdict
		compilers          int64
		showsOptions       bool
	}{
		{"default toString", `!("" + new Object()).equals("" + new Object())`, "0", result.Accepted, 3, false},
		{"many objects as keys", `filled(new HashSet<>(), 100_000).size() > 0`, "0", result.Accepted, 3, false},
		{"wrong", "true", "1", result.WrongAnswer, 2, false},
		{"wrong in another way with each hash", "true", "1 + new Object().hashCode()", result.WrongAnswer, 2, true},
	} {
		var compilers atomic.Int64
		r := gradeJava(t, g, test.works, test.first, &compilers)
		if r.Verdict != test.want || slices.Contains(r.ByHand.Run, "-XX:hashCode=2") != test.showsOptions {
			t.Errorf("%s: the verdict is %s, and the command to try is %q", test.name, r.Verdict, r.ByHand.Run)
		}
		// The program passes no case at first, so the test of the machine takes one compiler.
		if compilers.Load() > test.compilers {
			t.Errorf("%s: the compiler was started %d times", test.name, compilers.Load())
		}
	}
}

func TestIntegrationTheSearchForALineStartsJavacOnce(t *testing.T) {
	g := javaGrader(t)
	var compilers atomic.Int64
	g.Locate, g.LocateTime = true, 5*time.Minute
	g.BeforeLocating = func(result.Result) { compilers.Store(0) }
	g.Options.OpenWarm = func(runner.Confinement) (runner.Runner, error) {
		r, err := runner.Open(t.Context(), runner.Options{})
		return javacCounter{r, &compilers}, err
	}
	r := gradeJava(t, g, "true", "args.length >= 0 ? 1 : 0", &compilers)
	if len(r.Locations) == 0 || !r.Locations[0].IsEdit() || compilers.Load() != 1 {
		t.Errorf("%d compilers found %+v: %s", compilers.Load(), r.Locations, r.SearchNote)
	}
}
