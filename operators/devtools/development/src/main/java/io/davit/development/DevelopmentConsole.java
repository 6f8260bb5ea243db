package io.davit.development;

import io.davit.apiserver.request.Query;
import io.davit.console.LocalConsole;
import io.davit.diagnosis.Diagnosis;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.api.ObjectSource;
import io.davit.operator.runtime.connection.Connections;
import io.davit.pki.ClientTls;
import io.davit.pki.Kubeconfig;
import io.davit.scheduler.Scheduler;
import io.davit.scheduler.configuration.SchedulerConfiguration;
import io.davit.scheduler.explanation.SchedulingExplanation;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The web console of the embedded API server. It has its own loopback port, so that the browser need not trust the
 * server's CA, and it prints its sign-in codes, so that the command line is not required.
 */
final class DevelopmentConsole implements AutoCloseable {

    private final Path kubeconfigFile;
    private final Config config;
    private final LocalConsole console;

    DevelopmentConsole(Kubeconfig kubeconfig, Path kubeconfigFile, Config config) {
        this.kubeconfigFile = kubeconfigFile;
        this.config = config;
        this.console = new LocalConsole(
                new LocalConsole.DirectUpstream(
                        kubeconfig.server(),
                        ClientTls.trusting(List.of(kubeconfig.authority()), kubeconfig.user()),
                        () -> ""),
                0,
                (topic, query, unused) -> explain(topic, query),
                code -> System.out.println("A browser has signed in to the console. The next code is " + code));
    }

    /** Returns the line that tells how to open the console, with a new sign-in code. */
    String signInMessage() {
        return "The console is at %s (sign in with the code %s)".formatted(console.url(), console.createSignInCode());
    }

    private JsonNode explain(String topic, Query query) {
        KubernetesJson json = new KubernetesJson();
        try (KubernetesClient client = Connections.clientBuilder(config, json).build()) {
            ClusterClient api = ClusterClient.of(client, Duration.ofMillis(config.getRequestTimeout()));
            String name = query.firstValue("name");
            String text = explain(topic, query.firstValue("namespace"), name, path -> api.open(path))
                    .orElseThrow(() -> new ApiException(Reason.NOT_FOUND, Json.quote(name) + " not found"));
            return Json.object().put("text", text);
        }
    }

    private Optional<String> explain(String topic, String namespace, String name, ObjectSource.Server server) {
        ObjectSource cluster = ObjectSource.of(server);
        return switch (topic) {
            case "pod" -> Diagnosis.diagnosePod(cluster, server, namespace, name);
            case "node" -> Diagnosis.diagnoseNode(cluster, name);
            case "claim" -> Diagnosis.diagnosePvc(cluster, namespace, name);
            case "schedule" ->
                SchedulingExplanation.explain(
                        namespace,
                        name,
                        SchedulerConfiguration.defaults(Scheduler.DEFAULT_SCHEDULER_NAME),
                        server::read);
            default ->
                throw ApiException.badRequest(
                        "not available in development mode: run davit console --kubeconfig " + kubeconfigFile);
        };
    }

    @Override
    public void close() {
        console.close();
    }
}
