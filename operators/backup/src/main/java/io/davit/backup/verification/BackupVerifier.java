package io.davit.backup.verification;

import io.davit.backup.content.MissingResources;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.content.TruncatedArchives;
import io.davit.backup.restore.TrialRestore;
import io.davit.locations.BackupException;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import io.davit.repository.index.Entry;
import io.davit.repository.restic.StoredVolume;
import io.davit.repository.restic.VolumeReader;
import io.davit.repository.run.RunReader;
import io.davit.repository.run.Verification;
import io.davit.repository.run.Verification.Unrestorable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Verifies a run with a test restore, comparing each object with the backup. Application data is read, which
 * checks its hashes.
 *
 * <p>Only corruption fails verification. Rejected or changed objects are listed in the result, and the rest of the run
 * remains usable.
 *
 * <p>Such objects do not fail the run, because the cluster holds them in that form, so every later run would fail too.
 */
public final class BackupVerifier {

    private static final Set<Reason> CORRUPTION_REASONS = Set.of(Reason.Damaged, Reason.Missing, Reason.WrongKey);
    private static final int MAX_NAMES_IN_MESSAGE = 3;
    private static final int MAX_LISTED_OBJECTS = 100;

    private final Clock clock;
    private final boolean readReusedData;

    public BackupVerifier() {
        this(Clock.systemUTC());
    }

    public BackupVerifier(Clock clock) {
        this(clock, true);
    }

    /** @param readReusedData false to check only that volume data exists if an earlier verification has read it */
    public BackupVerifier(Clock clock, boolean readReusedData) {
        this.clock = clock;
        this.readReusedData = readReusedData;
    }

    /**
     * @throws RepositoryException if the run is temporarily unreadable, which does not mean that it is corrupt
     */
    public Verification verify(RunReader run) {
        try {
            return runTestRestore(run);
        } catch (RepositoryException e) {
            if (!CORRUPTION_REASONS.contains(e.reason())) {
                throw e;
            }
            return new Verification(clock.instant(), false, 0, Objects.toString(e.getMessage()));
        } catch (BackupException e) {
            if (!e.reason().equals("Unreadable")) {
                throw e;
            }
            return new Verification(clock.instant(), false, 0, Objects.toString(e.getMessage()));
        }
    }

    private Verification runTestRestore(RunReader run) {
        Set<String> extensions = new HashSet<>();
        for (JsonNode extension : run.run().metadata().path("extensions")) {
            extensions.add(extension.asString());
        }
        for (StoredVolume stored : run.run().volumes()) {
            try (VolumeReader volume = run.open(stored)) {
                volume.verify(readReusedData);
            }
        }
        long read = readDataAndExtensionEntries(run, extensions);
        long objects = run.run().entryCount() - read;
        if (objects == 0) {
            return new Verification(clock.instant(), true, read, "%d data streams are readable".formatted(read));
        }
        AtomicLong failures = new AtomicLong();
        List<Unrestorable> listed = new ArrayList<>();
        try (ScratchApiServer scratch = new ScratchApiServer()) {
            new TrialRestore(scratch.api(), run).restore(extensions, failure -> {
                if (failures.incrementAndGet() <= MAX_LISTED_OBJECTS) {
                    listed.add(failure);
                }
            });
        }
        long failed = failures.get();
        String message = (failed == 0 ? "" : "%d of ".formatted(objects - failed))
                + "%d objects were restored unchanged".formatted(objects)
                + (read == 0 ? "" : ", %d data streams are readable".formatted(read))
                + (failed == 0 ? "" : "; %d cannot be recreated: %s".formatted(failed, formatNames(listed)))
                + (run.run().isPartial() ? "; " + MissingResources.summary(MissingResources.read(run.run())) : "");
        return new Verification(
                clock.instant(), failed < objects + read, objects + read, message, failed, List.copyOf(listed));
    }

    private static String formatNames(List<Unrestorable> objects) {
        return objects.stream()
                        .limit(MAX_NAMES_IN_MESSAGE)
                        .map(each -> "%s (%s)".formatted(each.object(), each.cause()))
                        .collect(Collectors.joining(", "))
                + (objects.size() > MAX_NAMES_IN_MESSAGE ? ", …" : "");
    }

    /** Reads application data and the objects of extension API servers. */
    private static long readDataAndExtensionEntries(RunReader run, Set<String> extensions) {
        List<Entry> others;
        try (var entries = run.entries()) {
            others = entries.filter(entry -> ObjectPath.parse(entry.path())
                            .map(path -> extensions.contains(path.resource()))
                            .orElse(true))
                    .toList();
        }
        for (Entry entry : others) {
            if (entry.path().startsWith(ObjectPath.ROOT_PREFIX)) {
                ObjectJson.read(entry.path(), run.read(entry));
                continue;
            }
            try (InputStream content = run.open(entry)) {
                content.transferTo(OutputStream.nullOutputStream());
                if (TruncatedArchives.isTruncated(run, entry)) {
                    throw new RepositoryException(
                            Reason.Damaged, entry.path() + " is truncated: it lost its end during the backup");
                }
            } catch (IOException e) {
                throw new RepositoryException(Reason.Damaged, entry.path() + " cannot be read: " + e.getMessage(), e);
            }
        }
        return others.size();
    }
}
