package io.davit.backup;

import io.davit.backup.git.GitLocations;
import io.davit.copies.FailureCause;
import io.davit.copies.location.LocationResolver;
import io.davit.crds.backup.BackupLocation;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Progress;
import io.davit.operator.RbacRule;
import io.davit.operator.Reported;
import java.util.Optional;

/** Reconciles BackupLocations by checking that they are usable. */
@Operator
@RbacRule(resources = "secrets", verbs = "create", allNamespaces = true)
public final class BackupLocationController {

    private final LocationResolver locations;
    private final GitLocations git;

    BackupLocationController(LocationResolver locations, GitLocations git) {
        this.locations = locations;
        this.git = git;
    }

    @External(keep = true)
    BackupLocation.Status check(BackupLocation location, Progress<BackupLocation.Status> progress) {
        try {
            if (location.getSpec().git() != null) {
                git.check(location);
                return new BackupLocation.Status(null, null);
            }
            return locations.check(location);
        } catch (RuntimeException e) {
            // Retry, because no event signals that a Secret or a bucket was fixed.
            throw FailureCause.of(e).retry(location);
        }
    }

    @Reported
    Optional<BackupLocation.Status> status(BackupLocation location, Optional<BackupLocation.Status> check) {
        return check;
    }
}
