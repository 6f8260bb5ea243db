package io.davit.operator.runtime.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Inspects an exception's cause chain. HTTP clients often wrap the informative exception in others that have no
 * message.
 */
public final class Causes {

    /** Limits the traversal, because a cause chain may have a cycle. */
    private static final int MAX_DEPTH = 16;

    private Causes() {}

    /** Joins the distinct messages of the cause chain, using the class name for a root cause without a message. */
    public static String describe(Throwable failure) {
        List<String> messages = new ArrayList<>();
        chain(failure).forEach(each -> {
            String message = each.getMessage();
            Throwable cause = each.getCause();
            boolean wrapsOnly = cause != null && (message == null || message.equals(cause.toString()));
            String text = Objects.requireNonNullElse(message, each.getClass().getSimpleName());
            if (!wrapsOnly && messages.stream().noneMatch(earlier -> earlier.contains(text))) {
                messages.add(text);
            }
        });
        return String.join(": ", messages);
    }

    public static Optional<Throwable> outOfMemory(Throwable failure) {
        return chain(failure).filter(OutOfMemoryError.class::isInstance).findFirst();
    }

    /** Passes an error that was caught to the thread's uncaught exception handler, which may end the process. */
    public static void report(Throwable error) {
        Thread.currentThread().getUncaughtExceptionHandler().uncaughtException(Thread.currentThread(), error);
    }

    private static Stream<Throwable> chain(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MAX_DEPTH);
    }
}
