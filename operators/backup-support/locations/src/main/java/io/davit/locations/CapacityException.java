package io.davit.locations;

/** Thrown when there is no capacity for a helper pod or a clone now, but may be once others have finished. */
public final class CapacityException extends BackupException {

    private static final long serialVersionUID = 1;

    /** What is exhausted. */
    public enum Limit {
        /** A ResourceQuota. */
        QUOTA,
        /** The resources or volume attachments of the nodes. */
        NODES
    }

    private final Limit limit;

    public CapacityException(Limit limit, String reason, String message) {
        super(reason, message);
        this.limit = limit;
    }

    public Limit limit() {
        return limit;
    }

    /** Recognizes the rejection by a ResourceQuota, for which the API server has no reason or cause of its own. */
    public static boolean isQuotaRejection(String serverMessage) {
        return serverMessage.contains("exceeded quota");
    }
}
