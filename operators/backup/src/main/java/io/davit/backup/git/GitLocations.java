package io.davit.backup.git;

import io.davit.crds.backup.Backup;
import io.davit.crds.backup.BackupLocation;
import io.davit.locations.location.LocationResolver;
import io.davit.operator.Resources;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunWriter;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Handles BackupLocations that are Git repositories. The files represent only the latest run. */
public final class GitLocations {

    private final LocationResolver locations;
    private final InstantSource clock;

    public GitLocations(LocationResolver locations, InstantSource clock) {
        this.locations = locations;
        this.clock = clock;
    }

    public boolean usesGit(Backup backup) {
        return findGitLocation(backup).isPresent();
    }

    /** Starts an export if the Backup's location is a Git repository. */
    public Optional<RunWriter> beginExport(Backup backup, RunId id) {
        return findGitLocation(backup)
                .map(location -> GitExporter.begin(gitSpec(location), credentials(location), id, clock));
    }

    /** Checks that the location is usable. */
    public void check(BackupLocation location) {
        GitExporter.checkReachable(gitSpec(location), credentials(location));
    }

    private Optional<BackupLocation> findGitLocation(Backup backup) {
        LocalObjectReference reference = backup.getSpec().locationRef();
        return Optional.ofNullable(reference)
                .map(named -> locations.find(backup.getMetadata().getNamespace(), named))
                .filter(location -> location.getSpec().git() != null);
    }

    private static BackupLocation.Git gitSpec(BackupLocation location) {
        return Objects.requireNonNull(location.getSpec().git());
    }

    private @Nullable GitCredentials credentials(BackupLocation location) {
        LocalObjectReference reference = gitSpec(location).secretRef();
        if (reference == null) {
            return null;
        }
        Secret secret = locations.getSecret(location, reference);
        boolean hasUsername = secret.getData() != null && secret.getData().containsKey("username");
        return new GitCredentials(
                hasUsername ? Resources.text(secret, "username") : "git", Resources.text(secret, "password"));
    }
}
