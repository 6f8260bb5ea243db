package io.davit.app.up.flags;

import io.davit.app.cli.CommandException;
import io.davit.controllers.ControlPlane;
import io.davit.hpa.HpaController;
import io.davit.hpa.decision.HpaSettings;
import io.davit.kubelet.KubeletController;
import io.davit.kubelet.simulation.SimulatedRuntime;
import io.davit.kubelet.volumes.LocalVolumeProvisioner;
import io.davit.metricsserver.MetricsServer;
import io.davit.operator.controller.Controller;
import io.davit.scheduler.Scheduler;
import io.davit.scheduler.autoscaler.CloudProvider;
import io.davit.scheduler.autoscaler.ClusterAutoscaler;
import io.davit.scheduler.autoscaler.NodeGroup;
import io.davit.scheduler.autoscaler.ScaleDownDelays;
import io.davit.scheduler.configuration.SchedulerConfiguration;
import io.fabric8.kubernetes.api.model.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Parses {@code --controllers} as kube-controller-manager does: {@code *} enables all, {@code name} enables one, and
 * {@code -name} disables one.
 */
public final class ControllerNames {

    private static final String WILDCARD = "*";

    private ControllerNames() {}

    /** Returns all selectable controllers, which here include the scheduler. */
    public static List<Controller> availableControllers() {
        List<Controller> controllers = new ArrayList<>(ControlPlane.controllers());
        controllers.addAll(ControlPlane.workloads());
        controllers.add(new HpaController(HpaSettings.DEFAULT));
        controllers.add(new Scheduler(Scheduler.DEFAULT_SCHEDULER_NAME));
        return controllers;
    }

    /** Applies the scheduler configuration, if the scheduler is selected. */
    public static List<Controller> withSchedulerConfiguration(
            List<Controller> selected, SchedulerConfiguration configuration) {
        return selected.stream()
                .map(each -> each instanceof Scheduler ? new Scheduler(configuration) : each)
                .toList();
    }

    /** Adds the controllers for simulated nodes, including their volumes and metrics. */
    public static List<Controller> withSimulatedNodes(
            List<Controller> selected, List<Node> nodes, ScaleDownDelays scaleDownDelays) {
        List<Controller> all = new ArrayList<>(selected);
        if (!nodes.isEmpty()) {
            KubeletController simulated = KubeletController.withTokens(nodes, new SimulatedRuntime());
            all.add(simulated);
            if (!simulated.pools().isEmpty()) {
                all.add(new ClusterAutoscaler(nodeGroups(simulated), cloudProvider(simulated), scaleDownDelays));
            }
            all.add(new LocalVolumeProvisioner());
            all.add(new MetricsServer());
        }
        return all;
    }

    private static List<NodeGroup> nodeGroups(KubeletController controller) {
        return controller.pools().stream()
                .map(pool -> new NodeGroup(pool.name(), pool.minSize(), pool.nodes()))
                .toList();
    }

    private static CloudProvider cloudProvider(KubeletController controller) {
        return new CloudProvider() {
            @Override
            public void startNode(String node) {
                controller.join(node);
            }

            @Override
            public void stopNode(String node) {
                controller.leave(node);
            }
        };
    }

    /** Returns the controllers selected by the names. */
    public static List<Controller> selectControllers(List<String> names) {
        List<Controller> controllers = availableControllers();
        Set<String> valid = controllers.stream().map(Controller::name).collect(Collectors.toSet());
        for (String name : names) {
            String plain = name.startsWith("-") ? name.substring(1) : name;
            if (!name.isEmpty() && !name.equals(WILDCARD) && !valid.contains(plain)) {
                throw new CommandException("--controllers: \"%s\" is not in the list of known controllers: %s"
                        .formatted(
                                plain,
                                controllers.stream()
                                        .map(Controller::name)
                                        .sorted()
                                        .collect(Collectors.joining(", "))));
            }
        }
        return controllers.stream()
                .filter(each -> isEnabled(each.name(), names))
                .toList();
    }

    private static boolean isEnabled(String name, List<String> names) {
        return names.contains(name) || (!names.contains("-" + name) && names.contains(WILDCARD));
    }
}
