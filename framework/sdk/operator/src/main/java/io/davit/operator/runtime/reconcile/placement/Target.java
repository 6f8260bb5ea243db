package io.davit.operator.runtime.reconcile.placement;

import io.davit.operator.runtime.apply.Location;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.function.Supplier;

/**
 * A cluster that the administrator has configured to hold the objects of operators.
 *
 * @param clients returns a new client with the current credentials, which the caller closes
 * @param configVersion returns another value when the clients must be created again
 */
public record Target(Location.InTarget location, Supplier<KubernetesClient> clients, Supplier<String> configVersion) {

    /** Returns a copy whose installation includes the name of the resources' cluster. */
    public Target usedFrom(String cluster) {
        return new Target(
                new Location.InTarget(
                        location.name(),
                        location.installation() + "/" + cluster,
                        location.namespaces(),
                        location.namespacePrefix()),
                clients,
                configVersion);
    }
}
