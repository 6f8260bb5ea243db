package io.davit.test.simulation;

import java.lang.reflect.Constructor;
import java.util.concurrent.Executor;

/**
 * Creates virtual threads that run on a given executor, as do the virtual threads that they start.
 *
 * <p>The JDK has a constructor for this, but does not export it. The module {@code jdk.unsupported} gives access to
 * constructors, so that a test JVM needs no {@code --add-opens}.
 */
final class VirtualThreads {

    private static final Constructor<?> BUILDER = findBuilder();

    private VirtualThreads() {}

    /** @param scheduler receives the same task each time that a thread can continue. The task returns when the thread blocks. */
    static Thread.Builder on(Executor scheduler) {
        try {
            return (Thread.Builder) BUILDER.newInstance(scheduler);
        } catch (ReflectiveOperationException e) {
            throw unsupported(e);
        }
    }

    private static Constructor<?> findBuilder() {
        try {
            Class<?> builder = Thread.ofVirtual().getClass();
            Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
            return (Constructor<?>) factory.getMethod("newConstructorForSerialization", Class.class, Constructor.class)
                    .invoke(
                            factory.getMethod("getReflectionFactory").invoke(null),
                            builder,
                            builder.getDeclaredConstructor(Executor.class));
        } catch (ReflectiveOperationException e) {
            throw unsupported(e);
        }
    }

    private static IllegalStateException unsupported(Exception cause) {
        return new IllegalStateException(
                "Lifecycles cannot schedule the virtual threads of Java " + Runtime.version()
                        + ": run this test on OpenJDK 21 or 25",
                cause);
    }
}
