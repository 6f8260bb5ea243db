package io.davit.test;

import io.davit.model.internal.ApiTransport;
import io.davit.operator.runtime.apply.Location;
import io.davit.operator.runtime.reconcile.placement.Target;
import io.davit.test.fault.FailingTarget;
import io.davit.test.lifecycle.SimulatedTarget;
import io.davit.test.lifecycle.Testbed;
import io.davit.test.simulation.Simulation;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The targets of a sandbox, which all its processes share. Only the lifecycle's own resource uses the second one. */
final class SimulatedTargets {

    private final Map<SimulatedTarget, FailingTarget> networks = new EnumMap<>(SimulatedTarget.class);
    private final String otherNamespace;

    SimulatedTargets(Simulation simulation, String otherNamespace) {
        this.otherNamespace = otherNamespace;
        for (SimulatedTarget target : SimulatedTarget.values()) {
            networks.put(target, new FailingTarget(simulation, target.prefix() + Testbed.NAMESPACE));
        }
    }

    /** Creates the namespaces, as the targets' administrators would. */
    void createNamespaces(KubernetesClient client) {
        networks.keySet().forEach(target -> namespacesOf(target).forEach(name -> TestNamespace.create(name, client)));
    }

    private Set<String> namespacesOf(SimulatedTarget target) {
        Stream<String> homes = target == SimulatedTarget.FIRST
                ? Stream.of(Testbed.NAMESPACE, otherNamespace, Testbed.STAGING_NAMESPACE)
                : Stream.of(Testbed.NAMESPACE);
        return homes.map(target.prefix()::concat).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the targets of a process that has this transport to the API server. */
    List<Target> reachedOver(
            ApiTransport server, String installation, Function<ApiTransport, KubernetesClient> clients) {
        return networks.entrySet().stream()
                .map(each -> new Target(
                        new Location.InTarget(
                                each.getKey().targetName(),
                                installation,
                                namespacesOf(each.getKey()),
                                each.getKey().prefix()),
                        () -> clients.apply(each.getValue().over(server)),
                        () -> ""))
                .toList();
    }

    void setOutage(SimulatedTarget target, FailingTarget.@Nullable Outage outage) {
        Objects.requireNonNull(networks.get(target)).setOutage(outage);
    }

    boolean anyHangs() {
        return networks.values().stream().anyMatch(FailingTarget::hangs);
    }
}
