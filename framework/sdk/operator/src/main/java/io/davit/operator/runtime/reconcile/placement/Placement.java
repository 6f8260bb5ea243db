package io.davit.operator.runtime.reconcile.placement;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.davit.operator.runtime.apply.Location;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Where the objects of a {@code @TargetCluster} method are. It is stored as JSON on the resource, so components may be
 * added, but not renamed.
 *
 * @param cluster the UID of the cluster's namespace kube-system
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record Placement(String target, String cluster, String installation, String namespacePrefix) {

    public Placement {
        Objects.requireNonNull(target);
        Objects.requireNonNull(cluster);
        Objects.requireNonNull(installation);
        Objects.requireNonNull(namespacePrefix);
    }

    /** Returns whether both have the same objects, although the target may have been renamed. */
    boolean isSamePlaceAs(Placement other) {
        return cluster.equals(other.cluster)
                && hasInstallationOf(other)
                && namespacePrefix.equals(other.namespacePrefix);
    }

    /** Returns whether both are the same place, under the same name. */
    boolean isSameAs(@Nullable Placement other) {
        return other != null && target.equals(other.target) && isSamePlaceAs(other);
    }

    private boolean hasInstallationOf(Placement other) {
        return Location.InTarget.canonical(installation).equals(Location.InTarget.canonical(other.installation));
    }

    /** Explains why the objects that are here are not in the other place. */
    String describeChangeTo(Placement other) {
        if (!target.equals(other.target)) {
            return "the objects are in the target %s, but the resource now selects %s".formatted(target, other.target);
        }
        if (!cluster.equals(other.cluster)) {
            return "the target %s is now another cluster than the one that has the objects".formatted(target);
        }
        return hasInstallationOf(other)
                ? "the objects in the target %s have the namespace prefix '%s', but it is now '%s'"
                        .formatted(target, namespacePrefix, other.namespacePrefix)
                : "the objects in the target %s belong to the installation %s, but this is %s"
                        .formatted(target, installation, other.installation);
    }
}
