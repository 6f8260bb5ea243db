package io.davit.loadbalancer;

import java.io.IOException;
import java.net.BindException;
import java.util.Locale;

/** Thrown when a local port cannot be bound. The message suggests a fix. */
final class PortUnavailableException extends IOException {

    private static final long serialVersionUID = 1L;

    private final boolean inUse;

    private PortUnavailableException(String message, boolean inUse, Throwable cause) {
        super(message, cause);
        this.inUse = inUse;
    }

    static PortUnavailableException of(String host, int port, Throwable failure) {
        String reason = String.valueOf(unwrapBindException(failure).getMessage());
        String plain = reason.toLowerCase(Locale.ROOT);
        if (plain.contains("denied")) {
            return new PortUnavailableException(
                    "port %d of %s is privileged: allow it for all users with sysctl net.ipv4.ip_unprivileged_port_start=%d"
                            .formatted(port, host, port),
                    false,
                    failure);
        }
        if (plain.contains("assign")) {
            return new PortUnavailableException(
                    "this machine has no address %s: on macOS, add it with sudo ifconfig lo0 alias %s"
                            .formatted(host, host),
                    false,
                    failure);
        }
        boolean used = plain.contains("in use");
        return new PortUnavailableException(
                "port %d of %s %s".formatted(port, host, used ? "is in use" : "cannot be opened: " + reason),
                used,
                failure);
    }

    /** Unwraps the system error from Netty's exceptions. */
    private static Throwable unwrapBindException(Throwable failure) {
        Throwable cause = failure;
        while (!(cause instanceof BindException) && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }

    /** Returns whether the cause is that the port is already in use. */
    boolean isInUse() {
        return inUse;
    }
}
