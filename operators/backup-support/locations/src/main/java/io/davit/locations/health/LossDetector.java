package io.davit.locations.health;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.crds.backup.StorageStatus;
import io.davit.crds.backup.StorageStatus.Loss;
import io.davit.operator.Stalled;
import io.davit.repository.Repository;
import io.davit.repository.run.Run;
import io.davit.repository.run.Verification;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Detects runs that have disappeared or been damaged, by comparing a location with what it held before.
 *
 * <p>An emptied bucket looks like a new one, so the earlier count comes from the status. The location counts deliberate
 * deletions, because the CLI deletes runs without a cluster.
 */
public final class LossDetector {

    public static final String ACKNOWLEDGE_ANNOTATION = "davit.io/acknowledge-loss";

    /**
     * One reading of a series. The deletions are counted twice, because runs can be deleted while they are listed.
     *
     * @param ownRuns the runs that no other cluster has written, newest first
     */
    public record Reading(
            String locationId, long deletionsBefore, List<Run> runs, List<Run> ownRuns, long deletionsAfter) {

        /** Reads a series, after bringing the verifications of its runs up to date. */
        public static Reading of(Repository repository, String series) {
            if (!repository.isReadOnly()) {
                repository.assessDamage(series);
            }
            return new Reading(
                    LossDetector.locationId(repository),
                    repository.deletionCount(series),
                    repository.readableRuns(series),
                    repository.ownClusterRuns(series),
                    repository.deletionCount(series));
        }

        /** Returns the start of the newest complete, verified run. Future times are ignored as clock errors. */
        public Optional<Instant> lastVerifiedTime(Instant now) {
            return ownRuns.stream()
                    .filter(run -> run.isVerified()
                            && !run.isPartial()
                            && !run.started().isAfter(now))
                    .findFirst()
                    .map(run -> run.started().truncatedTo(ChronoUnit.SECONDS));
        }
    }

    private LossDetector() {}

    /** Returns what identifies a location in a status. */
    public static String locationId(Repository repository) {
        return UUID.nameUUIDFromBytes(repository.address().getBytes(UTF_8)).toString();
    }

    /** Returns the next status. A loss lasts until it is acknowledged; damage also ends when no run is damaged. */
    public static StorageStatus next(
            HasMetadata schedule, @Nullable StorageStatus before, Reading reading, Instant now) {
        List<Instant> damageTimes = reading.ownRuns().stream()
                .filter(Run::hasFailedVerification)
                .flatMap(run -> run.verification().stream())
                .map(Verification::time)
                .sorted()
                .toList();
        Optional<StorageStatus> previous = Optional.ofNullable(before);
        Instant knownDamage = previous.map(StorageStatus::lastDamageTime).orElse(Instant.MIN);
        int lost = previous.map(status -> countLostRuns(status, reading)).orElse(0);
        Optional<Loss> loss = previous.map(StorageStatus::loss)
                .filter(each -> !each.time()
                        .toString()
                        .equals(schedule.getMetadata().getAnnotations().get(ACKNOWLEDGE_ANNOTATION)))
                .filter(each -> each.lostRuns() > 0 || !damageTimes.isEmpty());
        if (lost > 0 || damageTimes.stream().anyMatch(knownDamage::isBefore)) {
            loss = Optional.of(new Loss(
                    now.truncatedTo(ChronoUnit.SECONDS),
                    lost + loss.map(Loss::lostRuns).orElse(0)));
        }
        return new StorageStatus(
                reading.locationId(),
                reading.runs().size(),
                damageTimes.size(),
                reading.deletionsBefore(),
                reading.runs().stream()
                        .map(Run::completed)
                        .max(Comparator.naturalOrder())
                        .orElse(null),
                damageTimes.isEmpty() ? null : damageTimes.getLast(),
                loss.orElse(null));
    }

    private static int countLostRuns(StorageStatus before, Reading reading) {
        Instant lastStored = before.lastStoredTime();
        if (lastStored == null || !before.locationId().equals(reading.locationId())) {
            return 0;
        }
        long remaining = reading.runs().stream()
                .filter(run -> !run.completed().isAfter(lastStored))
                .count();
        // The count starts again if its own file is lost.
        long deleted =
                reading.deletionsAfter() - (reading.deletionsAfter() < before.deletions() ? 0 : before.deletions());
        return Math.clamp(before.runs() - remaining - deleted, 0, before.runs());
    }

    /** Returns the condition {@code DataLost}, if there is an unacknowledged loss. */
    public static Optional<Condition> condition(HasMetadata schedule, StorageStatus status) {
        return Optional.ofNullable(status.loss())
                .map(loss -> new ConditionBuilder()
                        .withType("DataLost")
                        .withStatus("True")
                        .withReason(loss.lostRuns() > 0 ? "RunsLost" : "RunsDamaged")
                        .withMessage(
                                "%d runs have disappeared from the location, and %d are damaged. Find the cause, then acknowledge it: kubectl annotate --overwrite -n %s %s/%s %s=%s --field-manager=davit-admin"
                                        .formatted(
                                                loss.lostRuns(),
                                                status.damagedRuns(),
                                                schedule.getMetadata().getNamespace(),
                                                schedule.getFullResourceName(),
                                                schedule.getMetadata().getName(),
                                                ACKNOWLEDGE_ANNOTATION,
                                                loss.time()))
                        .build());
    }

    /** @throws Stalled if runs have disappeared and the loss is not acknowledged */
    public static void requireNoLostRuns(HasMetadata schedule, StorageStatus status) {
        if (status.loss() != null && status.loss().lostRuns() > 0) {
            Condition condition = condition(schedule, status).orElseThrow();
            throw new Stalled(condition.getReason(), condition.getMessage());
        }
    }
}
