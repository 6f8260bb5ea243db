package io.davit.etcd;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.crds.backup.Failure;
import io.davit.crds.etcd.EtcdRestore;
import io.davit.etcd.member.EtcdException.Reason;
import io.davit.locations.BackupException;
import io.davit.locations.FailureCause;
import io.davit.locations.location.LocationResolver;
import io.davit.operator.Resources;
import io.davit.operator.client.KubernetesClients;
import io.davit.repository.Journal;
import io.davit.repository.Repository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the results of EtcdRestores in their location. The status is not enough, because it is lost when the etcd
 * that stores it is restored, or when a backup or GitOps recreates the object.
 */
final class RestoreHistory {

    static final String RESTORE_AGAIN_HINT = "to restore again, create an EtcdRestore with another name";

    private static final Logger LOG = LoggerFactory.getLogger(RestoreHistory.class);

    private final LocationResolver locationResolver;
    private final ObjectMapper objectMapper = KubernetesClients.objectMapper();

    RestoreHistory(LocationResolver locationResolver) {
        this.locationResolver = locationResolver;
    }

    record Result(String uid, EtcdRestore.Status status) {}

    /**
     * Returns a fingerprint of an EtcdRestore's request. It is stored, so it must be stable across releases; the image
     * is omitted because its default is not.
     */
    static String fingerprint(EtcdRestore restore) {
        EtcdRestore.Spec spec = restore.getSpec();
        Object[] request = {
            restore.getMetadata().getNamespace(),
            restore.getMetadata().getName(),
            spec.schedule(),
            spec.snapshot(),
            spec.toRevision(),
            spec.toTime(),
            spec.overwrite(),
            spec.etcd() == null ? null : spec.etcd().endpoints(),
            spec.members().stream()
                    .map(member ->
                            Arrays.asList(member.name(), member.peerURLs(), member.claimName(), member.directory()))
                    .toList()
        };
        return UUID.nameUUIDFromBytes(Arrays.toString(request).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    /** Returns the status to report if an EtcdRestore with this name and spec has finished before. */
    Optional<EtcdRestore.Status> findPreviousResult(EtcdRestore restore, Instant now) throws IOException {
        try (Repository repository = openRepository(restore).orElse(null)) {
            if (repository == null
                    || journal(repository, restore).recordNumbers().isEmpty()) {
                return Optional.empty();
            }
            Result result = objectMapper.readValue(journal(repository, restore).read(0), Result.class);
            return Optional.of(
                    result.uid().equals(restore.getMetadata().getUid())
                            ? result.status()
                            : duplicateRestoreStatus(result.status(), now));
        }
    }

    /**
     * Returns the status of a repeated restore. It is never a success, so that a user who recreated the object on
     * purpose does not assume that the members were restored.
     */
    private static EtcdRestore.Status duplicateRestoreStatus(EtcdRestore.Status first, Instant now) {
        Failure previous = first.failure();
        Failure failure = previous == null
                ? new Failure(
                        now,
                        Reason.AlreadyRestored.name(),
                        "an EtcdRestore with this name and spec completed at %s; %s"
                                .formatted(first.completionTime(), RESTORE_AGAIN_HINT))
                : new Failure(
                        previous.time(),
                        previous.reason(),
                        "an EtcdRestore with this name and spec failed at %s (%s); %s"
                                .formatted(previous.time(), previous.message(), RESTORE_AGAIN_HINT));
        return new EtcdRestore.Status(
                "not run again: " + failure.message(), null, null, null, null, failure, null, null, null);
    }

    /**
     * Records the result, unless one is already recorded. An unwritable location, such as a read-only one, does not
     * fail the restore.
     */
    void recordResult(EtcdRestore restore, EtcdRestore.Status status) {
        try (Repository repository = openRepository(restore).orElse(null)) {
            if (repository != null
                    && journal(repository, restore).recordNumbers().isEmpty()) {
                Result result =
                        new Result(Objects.requireNonNull(restore.getMetadata().getUid()), status);
                journal(repository, restore).append(0, objectMapper.writeValueAsBytes(result));
            }
        } catch (IOException | RuntimeException e) {
            LOG.warn(
                    "Cannot record the result of {} in its location: {}",
                    Resources.describe(restore),
                    FailureCause.describe(e));
        }
    }

    /**
     * Opens the restore's location; empty if it specifies none and there is no default. Replacing a member needs no
     * location.
     */
    private Optional<Repository> openRepository(EtcdRestore restore) {
        try {
            return Optional.of(locationResolver.open(
                    restore.getMetadata().getNamespace(), restore.getSpec().locationRef()));
        } catch (BackupException e) {
            if (restore.getSpec().locationRef() == null) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static Journal journal(Repository repository, EtcdRestore restore) {
        return repository.journal(restore.getMetadata().getNamespace() + "/:etcd-restore/" + fingerprint(restore));
    }
}
