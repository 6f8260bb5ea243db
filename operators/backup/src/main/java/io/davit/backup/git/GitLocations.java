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

    private final LocationResolver locationResolver;
    private final InstantSource clock;

    public GitLocations(LocationResolver locationResolver, InstantSource clock) {
        this.locationResolver = locationResolver;
        this.clock = clock;
    }

    public boolean usesGit(Backup backup) {
        return findGitLocation(backup).isPresent();
    }

    /** Starts an export if the Backup's location is a Git repository. */
    public Optional<RunWriter> beginExport(Backup backup, RunId id) {
        return findGitLocation(backup)
                .map(location -> GitExporter.begin(gitSpec(location), loadCredentials(location), id, clock));
    }

    /** Checks that the location is usable. */
    public void check(BackupLocation location) {
        GitExporter.checkReachable(gitSpec(location), loadCredentials(location));
    }

    private Optional<BackupLocation> findGitLocation(Backup backup) {
        LocalObjectReference reference = backup.getSpec().locationRef();
        return Optional.ofNullable(reference)
                .map(named ->
                        locationResolver.requireLocation(backup.getMetadata().getNamespace(), named))
                .filter(location -> location.getSpec().git() != null);
    }

    private static BackupLocation.Git gitSpec(BackupLocation location) {
        return Objects.requireNonNull(location.getSpec().git());
    }

    private @Nullable GitCredentials loadCredentials(BackupLocation location) {
        LocalObjectReference reference = gitSpec(location).secretRef();
        if (reference == null) {
            return null;
        }
        Secret secret = locationResolver.getSecret(location, reference);
        boolean hasUsername = secret.getData() != null && secret.getData().containsKey("username");
        return new GitCredentials(
                hasUsername ? Resources.text(secret, "username") : "git", Resources.text(secret, "password"));
    }
}
