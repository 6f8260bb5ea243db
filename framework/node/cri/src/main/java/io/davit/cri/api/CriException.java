package io.davit.cri.api;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Thrown when a CRI call fails. The message is the runtime's. */
public final class CriException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final Status.Code code;

    CriException(StatusRuntimeException cause) {
        super(
                Objects.requireNonNullElse(
                        cause.getStatus().getDescription(),
                        cause.getStatus().getCode().name()),
                cause);
        this.code = cause.getStatus().getCode();
    }

    /**
     * Returns whether the runtime was unavailable or this process is shutting down, so that the failure says nothing
     * about the container.
     */
    public boolean isUnavailable() {
        return code == Status.Code.UNAVAILABLE || code == Status.Code.CANCELLED;
    }

    /** Returns the error as the kubelet quotes it in Events. */
    public String toRpcErrorMessage() {
        String name = Stream.of(code.name().split("_"))
                .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
        return "rpc error: code = " + name + " desc = " + getMessage();
    }

    public boolean isNotFound() {
        return code == Status.Code.NOT_FOUND;
    }

    public boolean isTimeout() {
        return code == Status.Code.DEADLINE_EXCEEDED;
    }

    /** Returns whether the call is unimplemented, as when containerd's CRI plugin is disabled. */
    public boolean isUnimplemented() {
        return code == Status.Code.UNIMPLEMENTED;
    }
}
