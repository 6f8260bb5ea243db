package io.davit.backup.catalog;

import io.davit.repository.Repository;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import java.util.List;
import java.util.Optional;

/**
 * A run that a user asks to delete, with the facts that decide whether this needs explicit intent.
 *
 * @param run empty if its manifest is corrupt
 * @param otherRuns the other readable runs of its Backup
 */
public record DeletionCandidate(RunId id, Optional<Run> run, List<Run> otherRuns) {

    /** The cluster of a run that records none, or that is corrupt. */
    public static final String UNKNOWN_CLUSTER = "unknown";

    /** Finds the run with exactly this ID. Unlike a restore, it never substitutes a run with a cluster suffix. */
    public static Optional<DeletionCandidate> find(Repository repository, RunId id) {
        List<Run> otherRuns = repository.readableRuns(id.series()).stream()
                .filter(run -> !run.id().equals(id))
                .toList();
        try {
            return repository.findRun(id).map(run -> new DeletionCandidate(id, Optional.of(run), otherRuns));
        } catch (RepositoryException e) {
            if (e.reason() != RepositoryException.Reason.Damaged) {
                throw e;
            }
            return Optional.of(new DeletionCandidate(id, Optional.empty(), otherRuns));
        }
    }

    /** Returns the ID of the cluster that wrote the run. */
    public String cluster() {
        return run.flatMap(Run::cluster).orElse(UNKNOWN_CLUSTER);
    }

    /** Returns whether the run is verified and no other run of its cluster replaces it. A partial run replaces only a partial one. */
    public boolean isLastVerified() {
        return run.filter(Run::isVerified)
                .filter(ownRun -> otherRuns.stream()
                        .noneMatch(other -> other.isVerified()
                                && other.cluster().equals(ownRun.cluster())
                                && (ownRun.isPartial() || !other.isPartial())))
                .isPresent();
    }
}
