package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;

import io.davit.e2e.Checkout;
import io.davit.e2e.RunningCommand;
import io.davit.e2e.Terminal;
import io.davit.port.FreePort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A real control plane with the HPA chart. It has no node, so the operator runs as a process with the chart's service account and memory limit. */
final class AutoscalingCluster {

    /** Upgrading from this release's chart must install the CRD, its permissions and its admission policy. */
    private static final String RELEASE_COMMIT = "1271ef77";

    private final Terminal terminal = Checkout.newTerminal();
    private final Path directory;
    private final int managementPort = FreePort.next();

    AutoscalingCluster(Path directory) {
        this.directory = directory;
    }

    /** @param controllers the value of kube-controller-manager's {@code --controllers} */
    void start(String controllers) throws IOException, InterruptedException {
        run("export CONTROLLER_FLAGS=--controllers=" + controllers);
        run("export KUBECONFIG=" + run(controlPlaneCommand("up")).strip());
        run("git archive %s charts/hpa | tar -x -C %s".formatted(RELEASE_COMMIT, quote(directory)));
        run("helm install davit-hpa %s --namespace davit --create-namespace"
                .formatted(quote(directory.resolve("charts/hpa"))));
        run("helm upgrade davit-hpa charts/hpa --namespace davit --reuse-values");
        run("kubectl wait crd/autoscalers.davit.io --for condition=Established");
    }

    RunningCommand startOperator(String arguments) throws IOException, InterruptedException {
        String kubeconfig = quote(directory.resolve("operator.kubeconfig"));
        run("""
                cp "$KUBECONFIG" %1$s
                kubectl --kubeconfig %1$s config set-context --current --namespace davit
                kubectl --kubeconfig %1$s config set-credentials admin --token "$(kubectl create token davit-hpa --namespace davit)"
                """.formatted(kubeconfig));
        return terminal.start("""
                exec "$JAVA_HOME/bin/java" -XX:MaxRAM=512m -XX:MaxRAMPercentage=50 -XX:+UseSerialGC @operators/distribution/src/main/operator.options \
                -jar operators/hpa/target/davit-hpa-%s-application.jar --server.address=127.0.0.1 --server.port=%d --davit.operator.kubeconfig=%s %s
                """.formatted(Checkout.VERSION, managementPort, kubeconfig, arguments));
    }

    /** Scrapes the operator, and returns the number of series with this name. */
    int countSeries(String metric) throws IOException, InterruptedException {
        return Integer.parseInt(run("curl -fsS http://127.0.0.1:%d/actuator/prometheus | grep -c '^%s{'"
                        .formatted(managementPort, metric))
                .strip());
    }

    String run(String command) throws IOException, InterruptedException {
        return terminal.run(command);
    }

    /** Writes a temporary file, and returns its quoted path. */
    String writeTempFile(String content) throws IOException {
        return quote(Files.writeString(Files.createTempFile(directory, "input", ".yaml"), content));
    }

    static String deploymentYaml(String name, int replicas) {
        return """
                ---
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: %1$s}
                spec:
                  replicas: %2$d
                  selector: {matchLabels: {app: %1$s}}
                  template: {metadata: {labels: {app: %1$s}}, spec: {containers: [{name: app, image: app}]}}
                """.formatted(name, replicas);
    }

    void stop() throws IOException, InterruptedException {
        run(controlPlaneCommand("down"));
    }

    private String controlPlaneCommand(String verb) {
        return Checkout.scriptPath("control-plane") + " " + verb + " " + quote(directory.resolve("control-plane"));
    }
}
