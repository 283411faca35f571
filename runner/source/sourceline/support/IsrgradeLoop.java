import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;

/** Runs the class in the first argument and, if it does not end, prints the line of its loop. */
public class IsrgradeLoop {
    public static void main(String[] args) throws Exception {
        Class<?> type = Class.forName(args[0]);
        Method main = mainMethod(type, String[].class);
        if (main == null) main = mainMethod(type);
        main.setAccessible(true);
        Thread program = Thread.currentThread();
        Thread sampler = new Thread(() -> sample(program));
        sampler.setDaemon(true);
        sampler.start();
        Object instance = null;
        if (!Modifier.isStatic(main.getModifiers())) {
            Constructor<?> constructor = type.getDeclaredConstructor();
            constructor.setAccessible(true);
            instance = constructor.newInstance();
        }
        if (main.getParameterCount() == 0) main.invoke(instance);
        else main.invoke(instance, (Object) Arrays.copyOfRange(args, 1, args.length));
    }

    /** Returns the main method with these parameters, or null. Since Java 25 it need not be public or static. */
    static Method mainMethod(Class<?> type, Class<?>... parameters) {
        for (; type != null; type = type.getSuperclass()) {
            for (Method method : type.getDeclaredMethods()) {
                boolean matches = method.getName().equals("main") && Arrays.equals(method.getParameterTypes(), parameters);
                if (matches && !Modifier.isPrivate(method.getModifiers())) return method;
            }
        }
        return null;
    }

    /** Finds the outermost frame whose line changes, and its first line. That frame has the loop. */
    static void sample(Thread program) {
        pause(300);
        StackTraceElement[] common = stack(program);
        for (int n = 0; n < 200; n++) {
            pause(1);
            StackTraceElement[] stack = stack(program);
            int i = Arrays.mismatch(common, stack);
            if (i < 0 || i == common.length) continue;
            boolean sameMethod = i < stack.length && stack[i].getMethodName().equals(common[i].getMethodName());
            if (sameMethod && stack[i].getLineNumber() < common[i].getLineNumber()) common[i] = stack[i];
            common = Arrays.copyOf(common, sameMethod ? i + 1 : i);
        }
        StackTraceElement loop = common[common.length - 1]; // our own main is always common
        System.err.printf("%n\tat %s.%s(%s:%d)%n", loop.getClassName(), loop.getMethodName(), loop.getFileName(), loop.getLineNumber());
        Runtime.getRuntime().halt(1);
    }

    /** Returns the frames outside the JDK, the outermost first. */
    static StackTraceElement[] stack(Thread thread) {
        StackTraceElement[] frames = thread.getStackTrace();
        java.util.Collections.reverse(Arrays.asList(frames));
        return Arrays.stream(frames).filter(frame -> frame.getModuleName() == null).toArray(StackTraceElement[]::new);
    }

    static void pause(long milliseconds) {
        java.util.concurrent.locks.LockSupport.parkNanos(milliseconds * 1_000_000);
    }
}
