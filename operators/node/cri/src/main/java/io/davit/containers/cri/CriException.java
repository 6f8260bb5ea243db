package io.davit.containers.cri;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Objects;

/** A call to the runtime has failed. The message is the runtime's own. */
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

    /** Whether the runtime or this process went away, so that the call says nothing about its subject. */
    public boolean isUnavailable() {
        return code == Status.Code.UNAVAILABLE || code == Status.Code.CANCELLED;
    }

    public boolean isNotFound() {
        return code == Status.Code.NOT_FOUND;
    }

    public boolean isTimeout() {
        return code == Status.Code.DEADLINE_EXCEEDED;
    }

    /** As when containerd runs with its CRI plugin disabled. */
    public boolean isUnimplemented() {
        return code == Status.Code.UNIMPLEMENTED;
    }
}
