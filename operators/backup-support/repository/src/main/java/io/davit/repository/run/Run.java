package io.davit.repository.run;

import io.davit.repository.restic.StoredVolume;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * A committed backup run.
 *
 * @param entryCount the number of entries
 * @param bytes the total size of their content
 * @param storedBytes the number of bytes that the run added to the repository
 * @param metadata additional metadata from the writer
 * @param verification the latest verification result
 */
public record Run(
        RunId id,
        Instant started,
        Instant completed,
        long entryCount,
        long bytes,
        long storedBytes,
        ObjectNode metadata,
        Optional<Verification> verification) {

    /** The metadata key that lists what the writer could not read. */
    public static final String MISSING_METADATA_KEY = "missing";

    /** The metadata key that identifies the cluster. */
    static final String CLUSTER_KEY = "clusterUid";

    static final String CLUSTER_REVISION_KEY = "clusterRevision";

    static final String ABANDONED_ID_KEY = "abandonedClusterUid";

    /** Returns whether the run lacks part of its intended content. */
    public boolean isPartial() {
        return !metadata.path(MISSING_METADATA_KEY).isEmpty();
    }

    /** Returns the cluster that wrote the run; empty if the writer did not record it. */
    public Optional<String> cluster() {
        return metadata.path(CLUSTER_KEY).stringValueOpt();
    }

    /** Returns the cluster's resource version when the run started, or 0 if it was not recorded. */
    public long clusterRevision() {
        return metadata.path(CLUSTER_REVISION_KEY).asLong(0);
    }

    /** Returns the {@linkplain Origin#abandonedId ID that its cluster had given up}. */
    public Optional<String> abandonedClusterId() {
        return metadata.path(ABANDONED_ID_KEY).stringValueOpt();
    }

    /** Returns the volumes whose files are in restic repositories. */
    public List<StoredVolume> volumes() {
        return StoredVolume.fromMetadata(metadata);
    }

    public boolean isVerified() {
        return verification.filter(Verification::passed).isPresent();
    }

    public boolean hasFailedVerification() {
        return verification.isPresent() && !isVerified();
    }

    /** Returns whether the run is verified, or is damaged only in volumes other than this {@code NAMESPACE/PVC}. */
    public boolean isIntactFor(String volume) {
        return isVerified()
                || verification
                        .flatMap(Verification::damage)
                        .filter(damage -> !damage.entries() && !damage.volumes().contains(volume))
                        .isPresent();
    }
}
