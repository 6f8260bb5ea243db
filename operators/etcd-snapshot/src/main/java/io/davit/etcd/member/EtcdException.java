package io.davit.etcd.member;

import org.jspecify.annotations.Nullable;

/** Why something with an etcd cluster or a copy of it failed. The message names the cause, and what helps. */
public final class EtcdException extends RuntimeException {

    private static final long serialVersionUID = 1;

    /** In one word, as the reason of a condition. */
    public enum Reason {
        /** No member answers that belongs to the others; one may do so later. */
        Unavailable(true),
        /** The call was given up. */
        Interrupted(true),
        /** Etcd has no history any more from before a revision. */
        Compacted(true),
        /** A snapshot has not arrived as it was sent. */
        DamagedSnapshot(true),
        /** Somebody else has kept the same changes. */
        Overtaken(true),
        /** Members have different data. */
        Corrupt(true),
        /** A database has reached its quota. */
        NoSpace(true),
        /** The certificate or the user does not allow it. */
        Denied(false),
        /** Etcd does not do what it was asked for. */
        Refused(false),
        /** What came is no message of etcd. */
        InvalidAnswer(false),
        /** Etcd has not told of some changes. */
        Gap(false),
        /** Etcd is at an earlier revision than before. */
        WentBack(false),
        /** A snapshot has other keys than etcd itself. */
        Different(false),
        /** What was kept is not what was written. */
        Damaged(false),
        /** The copy is none of etcd. */
        NoSnapshot(false),
        /** A copy does not have the revision that is wanted. */
        NoRevision(false),
        /** The directory has a member's data already. */
        NotEmpty(false),
        /** An EtcdRestore would run for the second time. */
        AlreadyRestored(false),
        NoCertificates(false),
        InvalidCertificate(false),
        InvalidCluster(false),
        InvalidEndpoint(false);

        private final boolean passes;

        Reason(boolean passes) {
            this.passes = passes;
        }

        /** Whether another try may help. Other reasons stay until somebody changes something. */
        public boolean passes() {
            return passes;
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
