package io.davit.operator.runtime.api;

import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnresolvedAddressException;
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
        boolean connecting = causeChain(failure).anyMatch(ConnectException.class::isInstance);
        causeChain(failure)
                .filter(each -> !isWrapperWithoutOwnMessage(each))
                .map(each -> messageOf(each, connecting))
                .forEach(text -> {
                    if (messages.stream().noneMatch(previous -> previous.contains(text))) {
                        messages.add(text);
                    }
                });
        return String.join(": ", messages);
    }

    /** Like {@link #describe}, after the class name of the first exception that is more than a wrapper. */
    public static String describeWithType(Throwable failure) {
        String type = causeChain(failure)
                .filter(each -> !isWrapperWithoutOwnMessage(each) || each instanceof ConnectException)
                .findFirst()
                .orElse(failure)
                .getClass()
                .getSimpleName();
        String description = describe(failure);
        return description.equals(type) ? type : type + ": " + description;
    }

    private static boolean isWrapperWithoutOwnMessage(Throwable failure) {
        String message = failure.getMessage();
        Throwable cause = failure.getCause();
        return cause != null && (message == null || message.equals(cause.toString()));
    }

    /** The JDK's HTTP client reports connection failures without any message, which Spring's clients print as "null". */
    private static String messageOf(Throwable failure, boolean connecting) {
        String message = failure.getMessage();
        if (message != null) {
            return failure instanceof UnknownHostException
                    ? "unknown host " + message
                    : failure.getCause() == null ? message : message.replaceFirst(": null$", "");
        }
        if (failure instanceof UnresolvedAddressException) {
            return "the host name cannot be resolved";
        }
        return connecting && (failure instanceof ConnectException || failure instanceof ClosedChannelException)
                ? "connection refused or host unreachable"
                : failure.getClass().getSimpleName();
    }

    public static Optional<Throwable> findOutOfMemoryError(Throwable failure) {
        return causeChain(failure).filter(OutOfMemoryError.class::isInstance).findFirst();
    }

    /** Passes an error that was caught to the thread's uncaught exception handler, which may end the process. */
    public static void reportUncaught(Throwable error) {
        Thread.currentThread().getUncaughtExceptionHandler().uncaughtException(Thread.currentThread(), error);
    }

    private static Stream<Throwable> causeChain(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MAX_DEPTH);
    }
}
