package io.davit.repository.run;

import io.davit.model.json.Json;
import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.blobstore.BlobStore.BlobInfo;
import io.davit.repository.crypto.EncryptedDocuments;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import io.davit.repository.transfer.Parallel;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Lists the committed runs. Each file is read once; a manifest is cached without its pack list. */
public final class RunCatalog {

    /** Orders verifications by time. On a tie, the failed one wins. */
    private static final Comparator<Verification> BY_TIME =
            Comparator.comparing(Verification::time).thenComparing(Verification::passed, Comparator.reverseOrder());

    private static final Comparator<Run> NEWEST_FIRST = Comparator.comparing(Run::started)
            .thenComparing(run -> run.id().toString())
            .reversed();

    /** The field of a verification record that holds its run's start time. */
    private static final String STARTED_FIELD = "started";

    private final BlobStore blobStore;
    private final EncryptedDocuments documents;
    private final Map<String, Run> runs = new ConcurrentHashMap<>();
    private final Map<String, Verification> verificationCache = new ConcurrentHashMap<>();

    /**
     * @param runsWithCorruptVerification runs whose verification record is corrupt, reported as unverified
     * @param problems the errors of corrupt runs, which are not listed
     */
    public record Listing(List<Run> runs, List<Run> runsWithCorruptVerification, List<RepositoryException> problems) {

        /** Returns the intact runs and those with a corrupt verification record, newest first. */
        public List<Run> readableRuns() {
            return Stream.concat(runs.stream(), runsWithCorruptVerification.stream())
                    .sorted(NEWEST_FIRST)
                    .toList();
        }
    }

    public RunCatalog(BlobStore blobStore, EncryptedDocuments documents) {
        this.blobStore = blobStore;
        this.documents = documents;
    }

    /**
     * @param prefix the prefix of the storage IDs
     */
    public List<RunStorageId> listStorageIds(String prefix) {
        return committedStorageIds(blobStore.list(RunStorageId.MANIFESTS_FOLDER + prefix));
    }

    /** Returns the storage IDs of the committed runs. */
    public static List<RunStorageId> committedStorageIds(List<BlobInfo> manifests) {
        return manifests.stream()
                .filter(file -> file.size() != RunStorageId.ABANDONED_MANIFEST_CONTENT.length)
                .map(file -> RunStorageId.fromFileName(file.name()))
                .toList();
    }

    public Manifest readManifest(RunStorageId storageId) {
        return Manifest.fromJson(documents.read(storageId.manifestFile()));
    }

    /** Lists the runs, newest first. */
    public Listing list(String prefix) {
        Map<RunStorageId, List<String>> verificationRecords = listVerificationFiles(prefix);
        List<RunStorageId> storageIds = listStorageIds(prefix);
        evictAllExcept(storageIds, verificationRecords, prefix);
        List<Run> runsWithCorruptRecord = Collections.synchronizedList(new ArrayList<>());
        List<RepositoryException> problems = Collections.synchronizedList(new ArrayList<>());
        List<Run> runs = Parallel.map(
                        blobStore.concurrency(),
                        storageIds,
                        storageId -> loadRunWithVerification(
                                storageId,
                                verificationRecords.getOrDefault(storageId, List.of()),
                                runsWithCorruptRecord,
                                problems))
                .stream()
                .flatMap(Optional::stream)
                .sorted(NEWEST_FIRST)
                .toList();
        return new Listing(runs, List.copyOf(runsWithCorruptRecord), List.copyOf(problems));
    }

    /** Returns the run; empty if it was deleted concurrently, or is corrupt, which adds a problem. */
    private Optional<Run> loadRunWithVerification(
            RunStorageId storageId,
            List<String> verificationRecords,
            List<Run> runsWithCorruptRecord,
            List<RepositoryException> problems) {
        Optional<Run> readable = Optional.empty();
        try {
            Run run = loadRun(storageId);
            readable = Optional.of(withVerification(Optional.empty(), run));
            return verificationRecords.isEmpty()
                    ? readable
                    : latestVerification(storageId, verificationRecords)
                            .map(verification -> withVerification(Optional.of(verification), run));
        } catch (RepositoryException e) {
            switch (e.reason()) {
                case Missing -> {}
                case Damaged -> {
                    problems.add(e);
                    readable.ifPresent(runsWithCorruptRecord::add);
                }
                default -> throw e;
            }
            return Optional.empty();
        }
    }

    private Run loadRun(RunStorageId storageId) {
        return getOrLoad(
                runs, storageId.manifestFile(), _ -> readManifest(storageId).run());
    }

    /** Returns the first corrupt or lost file that hides a run that may have started after this time. */
    public Optional<RepositoryException> findCorruptionAfter(String prefix, Instant time) {
        Map<RunStorageId, List<String>> verificationRecords = listVerificationFiles(prefix);
        Set<RunStorageId> storageIds = new HashSet<>(listStorageIds(prefix));
        storageIds.addAll(verificationRecords.keySet());
        return storageIds.stream()
                .flatMap(storageId ->
                        findCorruptionAfter(storageId, verificationRecords.getOrDefault(storageId, List.of()), time)
                                .stream())
                .findFirst();
    }

    private Optional<RepositoryException> findCorruptionAfter(
            RunStorageId storageId, List<String> verificationRecords, Instant time) {
        boolean readable = false;
        try {
            boolean newer = loadRun(storageId).started().isAfter(time);
            readable = true;
            if (newer) {
                latestVerification(storageId, verificationRecords);
            }
            return Optional.empty();
        } catch (RepositoryException e) {
            if (!e.isDataLoss()) {
                throw e;
            }
            // A lost manifest is detectable only by the verification records that it leaves behind.
            boolean isRelevant = readable
                    ? e.reason() == Reason.Damaged
                    : startTimeUpperBound(verificationRecords)
                            .map(time::isBefore)
                            .orElse(e.reason() == Reason.Damaged);
            return isRelevant ? Optional.of(e) : Optional.empty();
        }
    }

    /** Returns whether an orphaned verification record is the only evidence that the newest run of a series is lost. */
    public boolean indicatesLostRun(String verification) {
        return startTimeUpperBound(List.of(verification))
                .flatMap(lost -> list(RunStorageId.fromFileName(verification).seriesPrefix()).readableRuns().stream()
                        .findFirst()
                        .filter(newest -> newest.started().isBefore(lost)))
                .isPresent();
    }

    /** Returns the latest time at which a run can have started, according to its verification records. */
    private Optional<Instant> startTimeUpperBound(List<String> verificationRecords) {
        for (String file : verificationRecords) {
            try {
                ObjectNode json = documents.read(file);
                return Optional.of(Instant.parse(json.path(json.has(STARTED_FIELD) ? STARTED_FIELD : "time")
                        .asString()));
            } catch (RepositoryException e) {
                if (!e.isDataLoss()) {
                    throw e;
                }
            }
        }
        return Optional.empty();
    }

    private Map<RunStorageId, List<String>> listVerificationFiles(String prefix) {
        return blobStore.list(RunStorageId.VERIFICATIONS_FOLDER + prefix).stream()
                .map(BlobInfo::name)
                .collect(Collectors.groupingBy(RunStorageId::fromFileName));
    }

    private Optional<Verification> latestVerification(RunStorageId storageId, List<String> files) {
        try {
            return latestVerification(files);
        } catch (RepositoryException perhapsReplaced) {
            return latestVerification(listRunVerificationFiles(storageId));
        }
    }

    private Optional<Verification> latestVerification(List<String> files) {
        return files.stream()
                .map(file -> getOrLoad(verificationCache, file, this::readVerification))
                .max(BY_TIME);
    }

    /** Returns the files that hold a run's latest verification; none if any record is corrupt. */
    public List<String> latestVerificationFiles(RunStorageId storageId) {
        try {
            List<String> files = listRunVerificationFiles(storageId);
            Optional<Verification> latest = latestVerification(files);
            return files.stream()
                    .filter(file -> latestVerification(List.of(file)).equals(latest))
                    .toList();
        } catch (RepositoryException e) {
            if (!e.isDataLoss()) {
                throw e;
            }
            return List.of();
        }
    }

    private List<String> listRunVerificationFiles(RunStorageId storageId) {
        return blobStore.list(storageId.verificationPrefix()).stream()
                .map(BlobInfo::name)
                .toList();
    }

    /**
     * Records a verification result, and deletes the previous ones, even those with a later timestamp from a wrong
     * clock.
     */
    public void recordVerification(RunStorageId storageId, Verification verification) {
        List<String> before = listRunVerificationFiles(storageId);
        ObjectNode json = Json.object()
                .put(STARTED_FIELD, loadRun(storageId).started().toString())
                .put("time", verification.time().toString())
                .put("passed", verification.passed())
                .put("compared", verification.comparedCount())
                .put("message", verification.message())
                .put("unrestorable", verification.unrestorableCount());
        ObjectNode causes = json.putObject("unrestorableObjects");
        verification.unrestorableObjects().forEach(each -> causes.put(each.object(), each.cause()));
        verification.damage().ifPresent(damage -> {
            ObjectNode node = json.putObject("damage").put("entries", damage.entries());
            damage.passedMessage().ifPresent(message -> node.put("passedMessage", message));
            damage.volumes().forEach(node.putArray("volumes")::add);
        });
        // Store two copies: if its only result were lost, the run would appear unverified and a restore would use an
        // older one.
        for (int copy = 0; copy < 2; copy++) {
            documents.create(
                    storageId.verificationPrefix()
                            + Long.toHexString(ThreadLocalRandom.current().nextLong()),
                    json);
        }
        before.forEach(blobStore::deleteIfAllowed);
    }

    private Verification readVerification(String file) {
        ObjectNode json = documents.read(file);
        return new Verification(
                Instant.parse(json.path("time").asString()),
                json.path("passed").asBoolean(),
                json.path("compared").asLong(),
                json.path("message").asString(),
                json.path("unrestorable").asLong(0),
                json.path("unrestorableObjects").properties().stream()
                        .map(each -> new Verification.Unrestorable(
                                each.getKey(), each.getValue().asString()))
                        .toList(),
                json.optional("damage")
                        .map(damage -> new Verification.Damage(
                                damage.path("entries").asBoolean(),
                                damage.path("volumes")
                                        .valueStream()
                                        .map(JsonNode::asString)
                                        .collect(Collectors.toSet()),
                                damage.path("passedMessage").stringValueOpt())));
    }

    private static <T> T getOrLoad(Map<String, T> cache, String file, Function<String, T> read) {
        T existing = cache.get(file);
        if (existing != null) {
            return existing;
        }
        T value = read.apply(file);
        cache.put(file, value);
        return value;
    }

    private void evictAllExcept(
            List<RunStorageId> storageIds, Map<RunStorageId, List<String>> verificationRecords, String prefix) {
        Set<String> existing = new HashSet<>();
        storageIds.forEach(storageId -> existing.add(storageId.manifestFile()));
        verificationRecords.values().forEach(existing::addAll);
        runs.keySet()
                .removeIf(file -> file.startsWith(RunStorageId.MANIFESTS_FOLDER + prefix) && !existing.contains(file));
        verificationCache
                .keySet()
                .removeIf(file ->
                        file.startsWith(RunStorageId.VERIFICATIONS_FOLDER + prefix) && !existing.contains(file));
    }

    private static Run withVerification(Optional<Verification> verification, Run run) {
        return new Run(
                run.id(),
                run.started(),
                run.completed(),
                run.entryCount(),
                run.bytes(),
                run.storedBytes(),
                run.metadata().deepCopy(),
                verification);
    }
}
