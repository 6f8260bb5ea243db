package io.davit.operator.runtime.boot;

import java.lang.Thread.UncaughtExceptionHandler;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;

/**
 * Ends the process after an {@link OutOfMemoryError}, so that Kubernetes restarts it. The error may have ended any thread, and left any cache
 * incomplete.
 *
 * <p>Like {@code -XX:+ExitOnOutOfMemoryError}, it exits with status 3 and runs no shutdown hooks: they need memory, and may wait for a dead thread.
 */
final class ExitOnOutOfMemory implements SmartLifecycle, UncaughtExceptionHandler {

    private static final int EXIT_CODE = 3;
    private static final int MAX_CAUSE_DEPTH = 16;

    /** Encoded ahead, because there may be no memory to do it later. */
    private static final byte[] TERMINATION_MESSAGE =
            "Terminating due to java.lang.OutOfMemoryError\n".getBytes(StandardCharsets.US_ASCII);

    /** The packages of test frameworks and containers, which start an application in a JVM that it does not own. */
    private static final List<String> TEST_AND_CONTAINER_PACKAGES = List.of(
            "org.junit.",
            "org.testng.",
            "org.spockframework.",
            "io.cucumber.",
            "org.springframework.test.",
            "org.springframework.boot.test.",
            "org.springframework.boot.web.servlet.support.SpringBootServletInitializer");

    private final boolean enabled;
    private final Runtime runtime = Runtime.getRuntime();
    private volatile @Nullable UncaughtExceptionHandler previousHandler;
    private volatile boolean running;

    /** Released on the error: linking and running the code that prints it needs heap. */
    @SuppressWarnings("UnusedVariable")
    private volatile byte @Nullable [] reservedMemory;

    ExitOnOutOfMemory(boolean enabled) {
        this.enabled = enabled;
    }

    /** Whether the application is being started by its own {@code main} method, and not by a test or a servlet container. */
    static boolean isStandaloneProcess() {
        List<StackTraceElement> stack = List.of(new Throwable().getStackTrace());
        return stack.stream().anyMatch(frame -> frame.getMethodName().equals("main"))
                && stack.stream()
                        .map(StackTraceElement::getClassName)
                        .noneMatch(name -> TEST_AND_CONTAINER_PACKAGES.stream().anyMatch(name::startsWith));
    }

    @Override
    public void start() {
        if (enabled) {
            // G1 reuses only whole regions, which are up to 1/1024 of the heap.
            reservedMemory = new byte[Math.clamp(runtime.maxMemory() / 1024, 1 << 20, 32 << 20)];
            previousHandler = Thread.getDefaultUncaughtExceptionHandler();
            Thread.setDefaultUncaughtExceptionHandler(this);
        }
        running = true;
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public void stop() {
        if (Thread.getDefaultUncaughtExceptionHandler() == this) {
            Thread.setDefaultUncaughtExceptionHandler(previousHandler);
        }
        running = false;
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /** Returns a phase before that of the operators. */
    @Override
    public int getPhase() {
        return 0;
    }

    @Override
    @SuppressWarnings("SystemOut")
    public void uncaughtException(Thread thread, Throwable failure) {
        // A plain loop, which allocates nothing.
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < MAX_CAUSE_DEPTH; depth++, cause = cause.getCause()) {
            if (cause instanceof OutOfMemoryError) {
                reservedMemory = null;
                try {
                    System.err.write(TERMINATION_MESSAGE, 0, TERMINATION_MESSAGE.length);
                    failure.printStackTrace();
                } finally {
                    runtime.halt(EXIT_CODE);
                }
            }
        }
        UncaughtExceptionHandler next = previousHandler;
        if (next != null) {
            next.uncaughtException(thread, failure);
        } else {
            System.err.print("Exception in thread \"" + thread.getName() + "\" ");
            failure.printStackTrace();
        }
    }
}
