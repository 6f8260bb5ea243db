package io.davit.repository.run;

import java.time.Instant;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * A complete run.
 *
 * @param entries how many it has
 * @param bytes the size of their content
 * @param storedBytes by how much the repository has grown
 * @param facts what else the writer wanted to be known
 * @param verification the latest
 */
public record Run(
        RunId id,
        Instant started,
        Instant completed,
        long entries,
        long bytes,
        long storedBytes,
        ObjectNode facts,
        Optional<Verification> verification) {

    /** The fact that names what the writer could not read. */
    public static final String MISSING = "missing";

    /** The fact that identifies the cluster. */
    static final String CLUSTER = "clusterUid";

    static final String CLUSTER_REVISION = "clusterRevision";

    /** Whether the run lacks part of what it was meant to contain. */
    public boolean isPartial() {
        return !facts.path(MISSING).isEmpty();
    }

    /** The cluster that wrote the run; empty if the writer did not record it. */
    public Optional<String> cluster() {
        return facts.path(CLUSTER).stringValueOpt();
    }

    /** Returns the cluster's resource version when the run started, or 0 if it was not recorded. */
    public long clusterRevision() {
        return facts.path(CLUSTER_REVISION).asLong(0);
    }

    public boolean isVerified() {
        return verification.filter(Verification::passed).isPresent();
    }
}
