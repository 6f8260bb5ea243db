package io.davit.etcd.member;

import org.jspecify.annotations.Nullable;

/** Thrown when an operation on an etcd cluster or snapshot fails. The message states the cause and the remedy. */
public final class EtcdException extends RuntimeException {

    private static final long serialVersionUID = 1;

    /** The category of the failure, used as a condition reason. */
    public enum Reason {
        /** No member that is connected to the cluster responds; a retry may succeed. */
        Unavailable(true),
        /** The call was canceled. */
        Interrupted(true),
        /** The requested revision has been compacted. */
        Compacted(true),
        /** A snapshot was corrupted in transit. */
        DamagedSnapshot(true),
        /** Another process has recorded the same changes. */
        Overtaken(true),
        /** The members' data differs. */
        Corrupt(true),
        /** A database has reached its quota. */
        NoSpace(true),
        /** The client certificate or user lacks permission. */
        Denied(false),
        /** etcd rejected the request. */
        Refused(false),
        /** The response is not a valid etcd message. */
        InvalidAnswer(false),
        /** The watch skipped some changes. */
        Gap(false),
        /** etcd's revision has gone backward. */
        WentBack(false),
        /** A snapshot's keys differ from etcd's. */
        Different(false),
        /** Stored data is corrupt. */
        Damaged(false),
        /** The run is not an etcd snapshot. */
        NoSnapshot(false),
        /** The requested revision is not available in the snapshot or its changes. */
        NoRevision(false),
        /** The directory already holds a member's data. */
        NotEmpty(false),
        /** An EtcdRestore would run a second time. */
        AlreadyRestored(false),
        NoCertificates(false),
        InvalidCertificate(false),
        InvalidCluster(false),
        InvalidEndpoint(false);

        private final boolean retryable;

        Reason(boolean retryable) {
            this.retryable = retryable;
        }

        /** Returns whether a retry may succeed. Other failures persist until a user intervenes. */
        public boolean retryable() {
            return retryable;
        }
    }

    private final Reason reason;

    public EtcdException(Reason reason, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    public EtcdException(Reason reason, String message) {
        this(reason, message, null);
    }

    public Reason reason() {
        return reason;
    }
}
