/* Linked into the debug build of a C, C++ or Rust program. When the program crashes or,
 * with ISRGRADE_LOOP set, does not end, it prints a heading and source lines to stderr. */
#define _GNU_SOURCE
#include <errno.h>
#include <execinfo.h>
#include <link.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/time.h>
#include <ucontext.h>
#include <unistd.h>

enum { MAX_ADDRESSES = 100, TRACED_BLOCKS = 100000, TICK_MICROSECONDS = 300000 };

static volatile sig_atomic_t tracing;

/* About the lowest address to which the main thread's stack can grow, or 0 if it has no limit. */
static unsigned long stack_end;

/* The program is compiled to touch each page of a large frame in turn, so an overflow faults at the
 * end of the stack. The margin allows for the environment, which uses a part of the limit. A runaway
 * index faults there too, but leaves the stack pointer where it was. */
static int is_stack_overflow(int number, const siginfo_t *info, const ucontext_t *context) {
    const long margin = 256 << 10;
    unsigned long address = (unsigned long)info->si_addr;
#if defined(__x86_64__)
    unsigned long pointer = context->uc_mcontext.gregs[REG_RSP];
#elif defined(__aarch64__)
    unsigned long pointer = context->uc_mcontext.sp;
#else
    unsigned long pointer = -1; /* unknown, so claim nothing */
#endif
    if (pointer > stack_end + margin)
        return 0;
    return number == SIGSEGV && stack_end && stack_end - margin < address && address < stack_end + margin;
}

/* Replaces the process with addr2line. */
static void print_lines(const char *heading, void **addresses, int count) {
    static char words[MAX_ADDRESSES][20];
    static char *argv[MAX_ADDRESSES + 4] = {"addr2line", "-e"};
    static const struct itimerval off;
    setitimer(ITIMER_PROF, &off, NULL); /* timers outlive exec */
    argv[2] = program_invocation_name;
    for (int i = 0; i < count; i++) {
        snprintf(words[i], sizeof words[i], "%lx", (unsigned long)addresses[i] - _r_debug.r_map->l_addr);
        argv[i + 3] = words[i];
    }
    if (count > 0 && write(2, heading, strlen(heading)) > 0 && dup2(2, 1) == 1)
        execvp(argv[0], argv);
    _exit(1);
}

/* The first tick of the timer starts tracing. A second one means that the loop runs too few
 * of the program's own blocks, so the stack is all there is to tell. */
static void on_signal(int number, siginfo_t *info, void *context) {
    if (number == SIGPROF && !tracing) {
        tracing = 1;
        return;
    }
    /* This handler and the signal trampoline come first, then the interrupted instruction.
     * The others are return addresses, which may belong to the line after the call. */
    void *frames[MAX_ADDRESSES];
    int count = backtrace(frames, MAX_ADDRESSES);
    for (int i = 3; i < count; i++)
        frames[i] = (char *)frames[i] - 1;
    const char *heading = is_stack_overflow(number, info, context) ? "\nisrgrade: stack overflow\n" : "\nisrgrade: stack\n";
    print_lines(heading, frames + 2, count - 2);
}

/* Collects the blocks of the outermost function that still runs, which has the loop. */
void __sanitizer_cov_trace_pc(void) {
    static __thread void *blocks[MAX_ADDRESSES];
    static __thread char *outermost;
    static __thread int count, traced;
    if (!tracing)
        return;
    char *frame = __builtin_frame_address(0), *block = (char *)__builtin_return_address(0) - 1;
    if (frame > outermost)
        outermost = frame, count = 0;
    if (frame == outermost && count < MAX_ADDRESSES) {
        int i = 0;
        while (i < count && blocks[i] != block)
            i++;
        if (i == count)
            blocks[count++] = block;
    }
    if (++traced == TRACED_BLOCKS)
        print_lines("\nisrgrade: loop\n", blocks, count);
}

__attribute__((constructor(101))) static void install(void) {
    static char memory[1 << 17]; /* the handler must run after a stack overflow */
    stack_t stack = {.ss_sp = memory, .ss_size = sizeof memory};
    struct sigaction action = {.sa_sigaction = on_signal, .sa_flags = SA_SIGINFO | SA_ONSTACK | SA_RESTART};
    void *frame;
    backtrace(&frame, 1); /* the first call allocates, and the heap may be corrupt later */
    sigaltstack(&stack, NULL);
    if (getenv("ISRGRADE_LOOP")) {
        struct itimerval timer = {{0, TICK_MICROSECONDS}, {0, TICK_MICROSECONDS}};
        sigaction(SIGPROF, &action, NULL);
        setitimer(ITIMER_PROF, &timer, NULL);
        return;
    }
    struct rlimit limit;
    if (getrlimit(RLIMIT_STACK, &limit) == 0 && limit.rlim_cur != RLIM_INFINITY)
        stack_end = (unsigned long)&frame - limit.rlim_cur;
    const int fatal[] = {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGTRAP, SIGABRT};
    for (size_t i = 0; i < sizeof fatal / sizeof *fatal; i++)
        sigaction(fatal[i], &action, NULL);
}
