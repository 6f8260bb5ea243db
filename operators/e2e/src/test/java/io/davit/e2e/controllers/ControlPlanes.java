package io.davit.e2e.controllers;

import static io.davit.e2e.Terminal.quote;

import io.davit.e2e.Checkout;
import io.davit.e2e.RunningCommand;
import java.io.IOException;
import java.nio.file.Path;

/** Starts Davit and Kubernetes with the controllers that are compared, and without nodes. */
final class ControlPlanes {

    private static final String SUPPORTING_CONTROLLERS = "serviceaccount-controller";
    private static final String WORKLOAD_CONTROLLERS = String.join(
            ",",
            "deployment-controller",
            "replicaset-controller",
            "statefulset-controller",
            "daemonset-controller",
            "job-controller",
            "endpoints-controller",
            "endpointslice-controller",
            "garbage-collector-controller",
            "persistentvolumeclaim-protection-controller");

    /** On by default in the version that Davit follows. */
    private static final String FEATURE_GATES_FLAG = " --feature-gates DeploymentReplicaSetTerminatingReplicas=true";

    private static final String NO_THROTTLING_FLAGS = " --kube-api-qps 1000 --kube-api-burst 1000";

    private final Path directory;

    ControlPlanes(Path directory) {
        this.directory = directory;
    }

    Path davitKubeconfig() {
        return directory.resolve("davit/kubeconfig");
    }

    Path kubernetesKubeconfig() {
        return directory.resolve("kubernetes/kubeconfig");
    }

    RunningCommand startDavit() throws IOException, InterruptedException {
        return startDavit(SUPPORTING_CONTROLLERS + "," + WORKLOAD_CONTROLLERS);
    }

    RunningCommand startDavitWithoutWorkloadControllers() throws IOException, InterruptedException {
        return startDavit(SUPPORTING_CONTROLLERS);
    }

    private RunningCommand startDavit(String controllers) throws IOException, InterruptedException {
        RunningCommand davit = Checkout.newTerminal()
                .start(
                        "exec %s up --data %s --port 0 --nodes 0 --no-console --load-balancer-range none --backup-dir none --controllers %s"
                                .formatted(Checkout.DAVIT_COMMAND, quote(directory.resolve("davit")), controllers));
        try {
            davit.awaitLine("export KUBECONFIG");
            return davit;
        } catch (AssertionError e) {
            davit.close();
            throw e;
        }
    }

    /** Runs kube-controller-manager against Davit's API server. */
    RunningCommand startControllerManager() throws IOException {
        return Checkout.newTerminal()
                .start("exec kube-controller-manager --secure-port 0 --leader-elect=false --kubeconfig "
                        + quote(davitKubeconfig()) + " --controllers " + WORKLOAD_CONTROLLERS + NO_THROTTLING_FLAGS);
    }

    void startKubernetes() throws IOException, InterruptedException {
        String flags = "--controllers " + SUPPORTING_CONTROLLERS + "," + WORKLOAD_CONTROLLERS + NO_THROTTLING_FLAGS
                + FEATURE_GATES_FLAG;
        Checkout.newTerminal()
                .run("CONTROLLER_FLAGS=" + quote(flags) + " " + controlPlaneCommand("up") + FEATURE_GATES_FLAG);
    }

    void stopKubernetes() throws IOException, InterruptedException {
        Checkout.newTerminal().run(controlPlaneCommand("down"));
    }

    private String controlPlaneCommand(String verb) {
        return Checkout.scriptPath("control-plane") + " " + verb + " " + quote(directory.resolve("kubernetes"));
    }
}
