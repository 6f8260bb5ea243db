package io.davit.operator.runtime.leaderelection;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the Lease of a running installation of an application's operators. As in an election, a Lease has expired only
 * once it has been seen unchanged for its duration, so neither clock skew nor a restart of the installation ends it.
 */
public final class InstalledLeases {
    /** The annotation of a Lease with the names of the operators that its holder runs. */
    static final String OPERATORS_ANNOTATION = "davit.io/operators";

    private record Sighting(String resourceVersion, long sinceNanos) {}

    private final String leaseName;
    private final Set<String> operatorNames;
    private final Duration defaultDuration;
    private Map<String, Sighting> sightingsByUid = Map.of();

    public InstalledLeases(String leaseName, Set<String> operatorNames, Duration defaultDuration) {
        this.leaseName = leaseName;
        this.operatorNames = operatorNames;
        this.defaultDuration = defaultDuration;
    }

    /** @param leases all that exist now */
    Optional<Lease> findUnexpired(List<Lease> leases, long nowNanos) {
        Map<String, Sighting> sightings = new HashMap<>();
        @Nullable Lease unexpired = null;
        for (Lease lease : leases.stream().filter(this::isOfTheseOperators).toList()) {
            String version = lease.getMetadata().getResourceVersion();
            Sighting last = sightingsByUid.get(lease.getMetadata().getUid());
            Sighting sighting =
                    last != null && last.resourceVersion().equals(version) ? last : new Sighting(version, nowNanos);
            sightings.put(lease.getMetadata().getUid(), sighting);
            if (nowNanos - sighting.sinceNanos() < durationOf(lease).toNanos()) {
                unexpired = lease;
            }
        }
        sightingsByUid = sightings;
        return Optional.ofNullable(unexpired);
    }

    private boolean isOfTheseOperators(Lease lease) {
        return leaseName.equals(lease.getMetadata().getName())
                || Stream.ofNullable(lease.getMetadata().getAnnotations().get(OPERATORS_ANNOTATION))
                        .flatMap(names -> Stream.of(names.split(",", -1)))
                        .anyMatch(operatorNames::contains);
    }

    private Duration durationOf(Lease lease) {
        return lease.getSpec() == null || lease.getSpec().getLeaseDurationSeconds() == null
                ? defaultDuration
                : Duration.ofSeconds(lease.getSpec().getLeaseDurationSeconds());
    }
}
