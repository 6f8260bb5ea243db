package io.davit.test.controllers;

import io.davit.controllers.ControlPlane;
import io.davit.controllers.certificates.CsrSigningController;
import io.davit.hpa.HpaController;
import io.davit.hpa.decision.HpaSettings;
import io.davit.kubelet.KubeletController;
import io.davit.kubelet.simulation.SimulatedRuntime;
import io.davit.kubelet.volumes.LocalVolumeProvisioner;
import io.davit.operator.controller.Controller;
import io.davit.operator.runtime.connection.Connections;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.pki.Signer;
import io.davit.scheduler.Scheduler;
import io.davit.test.TestControllers;
import io.davit.test.TestNodes;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.http.HttpClient;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs the standard controllers in a test cluster: garbage collection, namespace deletion and per-namespace defaults.
 * With nodes, pods run too.
 */
public final class ControlPlaneOfTests implements TestControllers {

    @Override
    public Running start(Config administrator, TestNodes nodes, OperatorClock clock) {
        return start(
                administrator, nodes, clock, Connections.httpClientFactory(administrator), ControlPlane.controllers());
    }

    @Override
    public Running start(Config administrator, TestNodes nodes, OperatorClock clock, Signer signer) {
        return start(administrator, nodes, clock, signer, Connections.httpClientFactory(administrator));
    }

    @Override
    public Running start(
            Config administrator, TestNodes nodes, OperatorClock clock, Signer signer, HttpClient.Factory http) {
        return start(
                administrator, nodes, clock, http, CsrSigningController.withSigner(signer, ControlPlane.controllers()));
    }

    private static Running start(
            Config administrator,
            TestNodes nodes,
            OperatorClock clock,
            HttpClient.Factory http,
            List<Controller> baseControllers) {
        List<Controller> controllers = new ArrayList<>(baseControllers);
        if (!nodes.isEmpty()) {
            controllers.addAll(ControlPlane.workloads());
            controllers.add(new HpaController(HpaSettings.DEFAULT));
            controllers.add(new Scheduler(Scheduler.DEFAULT_SCHEDULER_NAME));
            controllers.add(KubeletController.withImpersonation(nodeManifests(nodes), new SimulatedRuntime()));
            controllers.add(new LocalVolumeProvisioner());
        }
        ControlPlane started = ControlPlane.start(administrator, http, controllers, clock);
        List<String> missing = started.awaitReady();
        if (!missing.isEmpty()) {
            started.close();
            throw new IllegalStateException(
                    "the test cluster's controllers did not create " + String.join(", ", missing));
        }
        return new RunningControlPlane(started);
    }

    private static List<Node> nodeManifests(TestNodes nodes) {
        try {
            return nodes.manifests().isEmpty()
                    ? KubeletController.defaultNodes(nodes.count())
                    : KubeletController.parseNodes(nodes.manifests());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("davit.test.nodes: " + e.getMessage(), e);
        }
    }

    private record RunningControlPlane(ControlPlane controllers) implements Running {

        @Override
        public boolean isIdle() {
            return controllers.isIdle();
        }

        @Override
        public void close() {
            controllers.close();
        }
    }
}
