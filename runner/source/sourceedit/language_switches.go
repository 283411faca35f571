package sourceedit

// This file holds the [Switch] of each language that is compiled.

// javaSwitch prefers a system property, which the JVM that screens many edits can change between runs.
//
// A variable that is final and has no initializer loses that word. If an edit assigns it never or twice, javac would
// report that outside of the edit, and for only one such edit in each build.
func javaSwitch() Switch {
	return Switch{Number: "IsrgradeFILE.n", Omit: `\b(final)\b[^=;(){}]*;`, Tail: `final class IsrgradeFILE {
  static final int n = Integer.parseInt(System.getProperty("` + SwitchVariable + `", System.getenv("` + SwitchVariable + `")));
  static final int limit = Integer.getInteger("ISRGRADE_ITERATIONS", 0);
  static int iterations;
  static boolean loop() {
    if (limit > 0 && ++iterations > limit) throw new java.lang.Error();
    return false;
  }
}
`}
}

func goSwitch() Switch {
	return Switch{
		Number: "isrgradeFILE",
		After:  `(?m)^package \w+`,
		Head:   `; import (isrgradeOS "os"; isrgradeStrconv "strconv")`,
		Tail:   `var isrgradeFILE, _ = isrgradeStrconv.Atoi(isrgradeOS.Getenv("` + SwitchVariable + `"))` + "\n",
	}
}

// cSwitch includes no header in C, where a program's _GNU_SOURCE must precede the first one.
func cSwitch() Switch {
	return Switch{Number: "isrgradeFILE()", Head: `#ifndef ISRGRADE_FILE
#define ISRGRADE_FILE
#ifdef __cplusplus
#include <stdlib.h>
#else
char *getenv(const char *);
int atoi(const char *);
#endif
static int isrgradeFILE(void) { static int n = -1; return n < 0 ? (n = atoi(getenv("` + SwitchVariable + `"))) : n; }
#endif
`}
}

func rustSwitch() Switch {
	return Switch{Number: "isrgradeFILE()", Tail: `fn isrgradeFILE() -> u32 {
    thread_local!(static N: u32 = std::env::var("` + SwitchVariable + `").unwrap().parse().unwrap());
    N.with(|n| *n)
}
`}
}
