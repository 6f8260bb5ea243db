package io.davit.operator.runtime.reconcile.placement;

import io.davit.operator.runtime.apply.Location;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.function.Supplier;

/**
 * A cluster that the administrator has configured to hold the objects of operators.
 *
 * @param clients returns a new client with the current credentials, which the caller closes
 * @param configVersion returns another value when the clients must be created again
 * @param shared whether a copy of the installation could use the cluster too
 */
public record Target(
        Location.InTarget location,
        Supplier<KubernetesClient> clients,
        Supplier<String> configVersion,
        boolean shared) {

    /** Creates a target that only this process uses, as in a test. */
    public Target(Location.InTarget location, Supplier<KubernetesClient> clients, Supplier<String> configVersion) {
        this(location, clients, configVersion, false);
    }

    /** Returns a copy whose installation includes the name of the resources' cluster. */
    public Target usedFrom(String cluster) {
        return new Target(
                new Location.InTarget(
                        location.name(),
                        location.installation() + "/" + cluster,
                        location.namespaces(),
                        location.namespacePrefix()),
                clients,
                configVersion,
                shared);
    }
}
