package isrgrade;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.tools.ToolProvider;

/**
 * Runs one Java program on many inputs, each with a class loader of its own, so that static
 * fields start anew.
 *
 * <p>Usage: java isrgrade.Driver FOLDERS CLASS_FOLDER MAIN_CLASS [ARG...]
 *
 * <p>FOLDERS lists, separated by colons, the folders that a run must leave unchanged. Standard
 * input is a socket; server.go describes what is said on it. A call of System.exit ends the
 * driver too. This file must compile with Java 8.
 */
public final class Driver {
    /** A class that names one of these can reach the real streams, or outlive its run. */
    private static final String[] NEEDS_PROCESS = {
        "java/io/FileDescriptor", "/dev/std", "/dev/fd", "/proc/", "inheritedChannel",
        "java/lang/Process", "addShutdownHook", "java/util/logging", "java/io/Console",
        "setProperty", "setDefault", "ClassLoader", "getResource", "ofVirtual", "VirtualThread",
        // The preview of IO in Java 23 and 24 uses the console. The name's length sets it apart from IOException.
        "\0\12java/io/IO",
        // The package java.lang is open to the driver, and so to the program, unlike in a fresh process.
        "etAccessible", "privateLookupIn",
    };

    /** Whether main may be an instance method, lack parameters, or not be public, as it may since Java 25. */
    private static final boolean HAS_INSTANCE_MAIN =
            Double.parseDouble(System.getProperty("java.specification.version")) >= 25;

    /**
     * The JVM draws the order of Map.of, Set.of and their kin once, at its start. A class that calls
     * one has one of these names or signatures.
     */
    private static final String[] DRAWS_ORDER = {
        "Object;)Ljava/util/Map;", "Object;)Ljava/util/Set;", "ofEntries", "toUnmodifiableMap",
        "toUnmodifiableSet", "(Ljava/util/Map;)Ljava/util/Map;", "(Ljava/util/Collection;)Ljava/util/Set;",
    };

    /** Whether the driver screens edits, as screen.go describes. Each input then begins with two lines of numbers. */
    private static final boolean SCREENS = System.getenv("ISRGRADE_SCREEN") != null;

    /** The classes that were read and accepted, by name. */
    private static final Map<String, byte[]> CLASSES = new ConcurrentHashMap<>();

    private Driver() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        DataInputStream requests =
                new DataInputStream(new BufferedInputStream(new FileInputStream(FileDescriptor.in)));
        OutputStream answers = new FileOutputStream(FileDescriptor.in);
        Set<String> clean = listing(args[0]);
        answers.write("ready\n".getBytes(StandardCharsets.US_ASCII));
        for (byte[] input; (input = receive(requests)) != null; ) {
            new Run(args).answer(input).writeTo(answers);
            if (!listing(args[0]).equals(clean)) {
                giveUp("the program left a file behind");
            }
        }
    }

    /** Reads a line with a number, or returns -1 at the end of the stream. */
    private static int readNumber(InputStream from) throws IOException {
        int number = 0;
        for (int digit; (digit = from.read()) != '\n'; number = 10 * number + digit - '0') {
            if (digit < 0) {
                return -1;
            }
        }
        return number;
    }

    private static byte[] receive(DataInputStream from) throws IOException {
        int size = readNumber(from);
        if (size < 0) {
            return null;
        }
        byte[] input = new byte[size];
        from.readFully(input);
        return input;
    }

    private static Set<String> listing(String folders) {
        Set<String> names = new HashSet<>();
        for (String folder : folders.split(":")) {
            String[] found = new File(folder).list();
            names.addAll(Arrays.asList(found == null ? new String[0] : found));
        }
        return names;
    }

    /** Drops the reader that java.lang.IO has made for the input of an earlier run. */
    private static void resetIO() {
        try {
            Field reader = Class.forName("java.lang.IO").getDeclaredField("br");
            reader.setAccessible(true);
            reader.set(null, null);
        } catch (ClassNotFoundException beforeJava25) {
            return;
        } catch (ReflectiveOperationException | RuntimeException changed) {
            giveUp("cannot reset java.lang.IO: " + changed);
        }
    }

    /** Returns the method that the java command would call: main(String[]) if it can, and otherwise main(). */
    private static Method findMain(Class<?> type) throws NoSuchMethodException {
        for (Class<?>[] parameters : new Class<?>[][] {{String[].class}, {}}) {
            Method main = findMain(type, parameters);
            if (main == null || main.getReturnType() != void.class || Modifier.isPrivate(main.getModifiers())) {
                continue;
            }
            boolean isPublicStatic = Modifier.isPublic(main.getModifiers()) && Modifier.isStatic(main.getModifiers());
            if (HAS_INSTANCE_MAIN || isPublicStatic && parameters.length == 1) {
                return main;
            }
        }
        throw new NoSuchMethodException("main");
    }

    /** Returns the method main with these parameters that a class declares or inherits, or null. */
    private static Method findMain(Class<?> type, Class<?>[] parameters) {
        for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
            for (Method method : owner.getDeclaredMethods()) {
                if (method.getName().equals("main") && Arrays.equals(method.getParameterTypes(), parameters)) {
                    return method;
                }
            }
        }
        try {
            return type.getMethod("main", parameters); // a default method of an interface
        } catch (NoSuchMethodException absent) {
            return null;
        }
    }

    private static Object instantiate(Class<?> type) throws ReflectiveOperationException {
        Constructor<?> constructor = type.getDeclaredConstructor();
        if (Modifier.isPrivate(constructor.getModifiers())) {
            throw new InstantiationException("the constructor is private");
        }
        constructor.setAccessible(true);
        return constructor.newInstance();
    }

    /** Returns the CPU time of the current thread. */
    private static long threadMicros() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() / 1000;
    }

    /** Ends the driver, so that this and all later inputs get fresh processes. */
    private static void giveUp(String reason) {
        new PrintStream(new FileOutputStream(FileDescriptor.err), true).println(reason);
        Runtime.getRuntime().halt(1);
    }

    /** A server with the driver's protocol that runs javac for each request, a list of arguments separated by NUL. */
    public static final class Compiler {
        private Compiler() {}

        public static void main(String[] unused) throws IOException {
            DataInputStream requests = new DataInputStream(new FileInputStream(FileDescriptor.in));
            OutputStream answers = new FileOutputStream(FileDescriptor.in);
            answers.write("ready\n".getBytes(StandardCharsets.US_ASCII));
            for (byte[] request; (request = receive(requests)) != null; ) {
                String[] args = new String(request, StandardCharsets.UTF_8).split("\0");
                long before = threadMicros();
                ByteArrayOutputStream messages = new ByteArrayOutputStream();
                int status = ToolProvider.getSystemJavaCompiler().run(null, messages, messages, args);
                String header = status + " 0 " + (threadMicros() - before) + " 0 0 " + messages.size() + "\n";
                answers.write(header.getBytes(StandardCharsets.US_ASCII));
                messages.writeTo(answers);
            }
        }
    }

    /** Loads the program's classes, and runs its main method once. */
    private static final class Run extends ClassLoader implements Runnable {
        private final String[] args;
        private int exitCode;
        private long cpuMicros;

        Run(String[] args) {
            super(Driver.class.getClassLoader());
            this.args = args;
        }

        ByteArrayOutputStream answer(byte[] input) throws IOException, InterruptedException {
            ByteArrayOutputStream stdout = new ByteArrayOutputStream();
            ByteArrayOutputStream stderr = new ByteArrayOutputStream();
            System.setIn(new BufferedInputStream(new ByteArrayInputStream(input)));
            System.setOut(new PrintStream(new BufferedOutputStream(stdout), true));
            System.setErr(new PrintStream(new BufferedOutputStream(stderr), true));
            resetIO();
            if (SCREENS) {
                System.setProperty("ISRGRADE_EDIT", Integer.toString(readNumber(System.in)));
                System.setProperty("ISRGRADE_ITERATIONS", Integer.toString(readNumber(System.in)));
            }
            long started = System.nanoTime();
            runThreads();
            long micros = (System.nanoTime() - started) / 1000;
            // In grading, the wall time stands in for the CPU time. The JVM as a whole has the memory limit.
            long cpu = SCREENS ? cpuMicros : micros;
            ByteArrayOutputStream answer = new ByteArrayOutputStream();
            String header = exitCode + " " + micros + " " + cpu + " 0 " + stdout.size() + " " + stderr.size() + "\n";
            answer.write(header.getBytes(StandardCharsets.US_ASCII));
            stdout.writeTo(answer);
            stderr.writeTo(answer);
            return answer;
        }

        /** Runs main, and waits for the threads that it starts. */
        private void runThreads() throws InterruptedException {
            ThreadGroup group = new ThreadGroup("main");
            Thread[] alive = {new Thread(group, this, "main")};
            alive[0].setContextClassLoader(this);
            alive[0].start();
            do {
                if (alive[0].isDaemon()) {
                    giveUp("the program left a daemon thread");
                }
                alive[0].join();
            } while (group.enumerate(alive) > 0);
        }

        @Override
        public void run() {
            try {
                Class<?> type = Class.forName(args[2], true, this);
                Method main = findMain(type);
                main.setAccessible(true);
                Object receiver = Modifier.isStatic(main.getModifiers()) ? null : instantiate(type);
                Object[] arguments = {Arrays.copyOfRange(args, 3, args.length)};
                main.invoke(receiver, Arrays.copyOf(arguments, main.getParameterCount()));
            } catch (InvocationTargetException wrapped) {
                crash(wrapped.getCause());
            } catch (ReflectiveOperationException | RuntimeException | Error other) {
                if (!SCREENS || !(other instanceof Error)) { // an edit can make a static initializer fail
                    giveUp("cannot call main: " + other);
                }
                crash(other);
            }
            if (SCREENS) {
                cpuMicros = threadMicros();
            }
        }

        /** Reports an uncaught exception as the JVM does, without the frames below main. */
        private void crash(Throwable thrown) {
            exitCode = 1;
            if (SCREENS) {
                return;
            }
            StackTraceElement[] frames = thrown.getStackTrace();
            int kept = frames.length;
            while (kept > 0 && !frames[kept - 1].getMethodName().equals("main")) {
                kept--;
            }
            if (kept == 0 || thrown instanceof Error || thrown.getCause() != null) {
                giveUp("cannot reproduce the stack trace of " + thrown);
            }
            thrown.setStackTrace(Arrays.copyOf(frames, kept));
            Thread.currentThread().getUncaughtExceptionHandler().uncaughtException(Thread.currentThread(), thrown);
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            byte[] code = CLASSES.containsKey(name) ? CLASSES.get(name) : read(name);
            CLASSES.put(name, code);
            return defineClass(name, code, 0, code.length);
        }

        private byte[] read(String name) throws ClassNotFoundException {
            byte[] code;
            try {
                code = Files.readAllBytes(new File(args[1], name.replace('.', '/').concat(".class")).toPath());
            } catch (IOException missing) {
                throw new ClassNotFoundException(name);
            }
            String text = new String(code, StandardCharsets.ISO_8859_1);
            refuse(name, text, NEEDS_PROCESS);
            if (Boolean.getBoolean("isrgrade.grade")) {
                refuse(name, text, DRAWS_ORDER);
            }
            return code;
        }

        private static void refuse(String name, String code, String[] words) {
            for (String word : words) {
                if (code.contains(word)) {
                    giveUp("the class " + name + " uses " + word);
                }
            }
        }
    }
}
