package io.davit.model.internal;

/** The annotations of the namespace {@code kube-system} in which Davit's API server describes its store. */
public final class ClusterAnnotations {

    /** A random ID that changes whenever the store is restored or copied, but not in a failover. The original has none. */
    public static final String COPY_ID = "davit.io/copy-id";

    /** Present if a gap between resource versions does not mean that the store was restored. */
    public static final String SKIPS_REVISIONS = "davit.io/skips-revisions";

    private ClusterAnnotations() {}
}
