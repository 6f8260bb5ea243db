package io.davit.backup.catalog;

import io.davit.crds.backup.BackupLocation;
import io.davit.crds.backup.StoredRun;
import io.davit.repository.run.Run;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.nio.charset.StandardCharsets;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;

/** Decides which StoredRuns a location has. */
final class StoredRuns {

    /** The series of a Backup. Those of etcd snapshots do not match. */
    private static final Pattern BACKUP_SERIES_PATTERN = Pattern.compile("[a-z0-9][-a-z0-9]*/[a-z0-9][-a-z0-9.]*");

    private static final Pattern LABEL_VALUE_PATTERN = Pattern.compile("[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?");
    private static final int MAX_PREFIX_LENGTH = 200;

    private static final Comparator<StoredRun.Spec> NEWEST_FIRST = Comparator.comparing(StoredRun.Spec::startTime)
            .thenComparing(StoredRun.Spec::backup)
            .thenComparing(StoredRun.Spec::run)
            .reversed();

    private StoredRuns() {}

    /** Describes the runs of Backups. Messages are omitted, because they can quote the backed-up objects. */
    static List<StoredRun.Spec> toSpecs(String location, List<Run> runs) {
        return runs.stream()
                .filter(run -> BACKUP_SERIES_PATTERN.matcher(run.id().series()).matches())
                .map(run -> new StoredRun.Spec(
                        run.id().series(),
                        run.id().name(),
                        new LocalObjectReference(location),
                        run.cluster().orElse(DeletionCandidate.UNKNOWN_CLUSTER),
                        run.started().truncatedTo(ChronoUnit.SECONDS),
                        formatQuantity(run.bytes()),
                        run.isVerified(),
                        run.isPartial()))
                .toList();
    }

    /**
     * Selects the newest run of each Backup and cluster, then the second newest, and so on, so that frequent Backups do
     * not displace others. Verified and unverified runs are ranked separately for the same reason.
     */
    static List<StoredRun.Spec> selectNewest(List<StoredRun.Spec> runs, int limit) {
        record Group(String backup, String cluster, boolean verified) {}
        record Ranked(int rank, StoredRun.Spec run) {}
        Map<Group, Integer> counts = new HashMap<>();
        return runs.stream()
                .sorted(NEWEST_FIRST)
                .map(run -> new Ranked(
                        counts.merge(new Group(run.backup(), run.cluster(), run.verified()), 1, Integer::sum), run))
                .sorted(Comparator.comparingInt(Ranked::rank))
                .limit(limit)
                .map(Ranked::run)
                .toList();
    }

    static StoredRun toStoredRun(BackupLocation location, StoredRun.Spec run) {
        String[] backup = run.backup().split("/", 2);
        Map<String, String> labels = new HashMap<>(Map.of(
                "davit.io/backup-location", location.getMetadata().getName(),
                "davit.io/backup-namespace", backup[0],
                "davit.io/backup-name", backup[backup.length - 1]));
        labels.values().removeIf(value -> !LABEL_VALUE_PATTERN.matcher(value).matches());
        StoredRun object = new StoredRun();
        object.setMetadata(new ObjectMetaBuilder()
                .withNamespace(location.getMetadata().getNamespace())
                .withName(objectName(run))
                .withLabels(labels)
                .addNewOwnerReference()
                .withApiVersion(location.getApiVersion())
                .withKind(location.getKind())
                .withName(location.getMetadata().getName())
                .withUid(location.getMetadata().getUid())
                .withController(true)
                .endOwnerReference()
                .build());
        object.setSpec(run);
        return object;
    }

    /** The suffix distinguishes runs that have the same name in other locations or Backups. */
    static String objectName(StoredRun.Spec run) {
        String id = run.locationRef().getName() + "/" + run.backup() + "/" + run.run();
        String hash = UUID.nameUUIDFromBytes(id.getBytes(StandardCharsets.UTF_8))
                .toString()
                .substring(0, 8);
        String prefix = run.run().substring(0, Math.min(run.run().length(), MAX_PREFIX_LENGTH));
        return (prefix.replaceAll("[^a-z0-9]", "-") + "-" + hash).replaceFirst("^-+", "");
    }

    private static String formatQuantity(long bytes) {
        long amount = bytes;
        for (String suffix : List.of("", "Ki", "Mi", "Gi")) {
            if (amount < 10 * 1024) {
                return amount + suffix;
            }
            amount = Math.ceilDiv(amount, 1024);
        }
        return amount + "Ti";
    }
}
