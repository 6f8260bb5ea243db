package io.davit.repository.run;

import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.index.Entry;
import io.davit.repository.restic.StoredVolume;
import io.davit.repository.restic.VolumeBackup;
import io.davit.repository.restic.VolumeRepositories;
import io.davit.repository.run.IntegrityChecker.Finding;
import io.davit.repository.run.Verification.Damage;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Repairs what can be repaired, and keeps the verification of each run in line with the files that exist. */
public final class DamageAssessor {

    private final BlobStore blobStore;
    private final RunCatalog catalog;
    private final VolumeRepositories volumes;
    private final Function<RunId, RunReader> runOpener;
    private final Function<RunStorageId, PackRepairer> repairers;
    private final InstantSource clock;

    public DamageAssessor(
            BlobStore blobStore,
            RunCatalog catalog,
            VolumeRepositories volumes,
            Function<RunId, RunReader> runOpener,
            Function<RunStorageId, PackRepairer> repairers,
            InstantSource clock) {
        this.blobStore = blobStore;
        this.catalog = catalog;
        this.volumes = volumes;
        this.runOpener = runOpener;
        this.repairers = repairers;
        this.clock = clock;
    }

    /** @param prefix the prefix of the runs' storage IDs */
    public void assess(String prefix) {
        IntegrityChecker checker = new IntegrityChecker(blobStore, catalog, volumes);
        List<Finding> findings = checker.checkRuns(prefix);
        List<StoredVolume> damaged = findings.stream()
                .flatMap(each -> each.volumes().keySet().stream())
                .toList();
        boolean volumesChanged = volumes.repair(
                damaged,
                catalog.list(prefix).readableRuns().stream()
                        .flatMap(DamageAssessor::backupsOf)
                        .toList());
        if (repairPacks(findings) || volumesChanged) {
            findings = checker.checkRuns(prefix);
        }
        Map<RunId, Verification> recorded = new HashMap<>();
        catalog.list(prefix)
                .runs()
                .forEach(run -> run.verification().ifPresent(result -> recorded.put(run.id(), result)));
        for (Finding finding : findings) {
            Verification before = recorded.get(finding.run());
            if (before != null) {
                Verification after = finding.problems()
                        .findFirst()
                        .map(problem -> damaged(before, finding, problem))
                        .orElseGet(() -> whole(before, finding.run()));
                if (!after.damage().equals(before.damage())) {
                    catalog.recordVerification(finding.storageId(), after);
                }
            }
        }
    }

    /** Returns whether the entries of any run have become whole. */
    private boolean repairPacks(List<Finding> findings) {
        Map<String, List<RunStorageId>> damagedBySeries = findings.stream()
                .filter(finding -> !finding.entries().isEmpty())
                .map(Finding::storageId)
                .collect(Collectors.groupingBy(RunStorageId::seriesPrefix));
        boolean repaired = false;
        for (List<RunStorageId> runs : damagedBySeries.values()) {
            PackListing packs = new PackListing(blobStore);
            PackRepairer repairer = repairers.apply(runs.getFirst());
            for (RunStorageId run : runs) {
                repaired |= repairer.repair(run, packs);
            }
        }
        return repaired;
    }

    private static Stream<VolumeBackup> backupsOf(Run run) {
        return run.volumes().stream()
                .map(volume -> new VolumeBackup(volume, run.id().toString(), run.started()));
    }

    /** The result keeps its time unless the damage has spread, so that the same damage is reported once. */
    private Verification damaged(Verification before, Finding finding, RepositoryException problem) {
        Damage damage = new Damage(
                !finding.entries().isEmpty(),
                finding.volumes().keySet().stream().map(StoredVolume::name).collect(Collectors.toSet()),
                before.passed()
                        ? Optional.of(before.message())
                        : before.damage().flatMap(Damage::passedMessage));
        boolean known =
                before.damage().filter(earlier -> earlier.includes(damage)).isPresent();
        return new Verification(
                known ? before.time() : clock.instant(),
                false,
                before.comparedCount(),
                String.valueOf(problem.getMessage()),
                before.unrestorableCount(),
                before.unrestorableObjects(),
                Optional.of(damage));
    }

    /** Reinstates the verification that the run had passed. A run that never passed one needs a test restore. */
    private Verification whole(Verification before, RunId id) {
        if (before.damage().isEmpty()) {
            return before;
        }
        Damage damage = before.damage().get();
        if (damage.passedMessage().isEmpty()) {
            return new Verification(before.time(), false, 0, before.message());
        }
        try {
            if (damage.entries()) {
                readEntries(id);
            }
        } catch (RepositoryException e) {
            if (!e.isDataLoss()) {
                throw e;
            }
            return new Verification(before.time(), false, 0, String.valueOf(e.getMessage()));
        }
        return new Verification(
                clock.instant(),
                true,
                before.comparedCount(),
                damage.passedMessage().get(),
                before.unrestorableCount(),
                before.unrestorableObjects());
    }

    private void readEntries(RunId id) {
        try (RunReader run = runOpener.apply(id);
                Stream<Entry> entries = run.entries()) {
            entries.forEach(entry -> {
                try (InputStream content = run.open(entry)) {
                    content.transferTo(OutputStream.nullOutputStream());
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        }
    }
}
