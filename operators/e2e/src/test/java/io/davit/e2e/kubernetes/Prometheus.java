package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;

import io.davit.e2e.RunningCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** A Prometheus on a node. It evaluates the cluster's PrometheusRules. */
final class Prometheus implements AutoCloseable {

    private static final String ADDRESS = "127.0.0.1:9090";

    private final Node node;
    private final Path directory;
    private final RunningCommand server;

    private Prometheus(Node node, Path directory, RunningCommand server) {
        this.directory = directory;
        this.node = node;
        this.server = server;
    }

    /** Installs the Prometheus Operator's CRD for rules, without a schema. */
    static void installRuleCrd(Node node) throws IOException, InterruptedException {
        node.apply("""
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: prometheusrules.monitoring.coreos.com}
                spec:
                  group: monitoring.coreos.com
                  scope: Namespaced
                  names: {kind: PrometheusRule, plural: prometheusrules}
                  versions:
                  - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
                """);
        node.run("kubectl wait crd/prometheusrules.monitoring.coreos.com --for condition=Established");
    }

    /** Starts with the rules that exist now. */
    static Prometheus start(Node node) throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory(node.directory(), "prometheus");
        for (JsonNode rule : node.get("prometheusrules --all-namespaces").path("items")) {
            Files.writeString(
                    Files.createTempFile(directory, "rules", ".yaml"),
                    rule.path("spec").toString());
        }
        Path configuration = Files.writeString(directory.resolve("prometheus.yaml"), """
                global: {scrape_interval: 5s, evaluation_interval: 5s}
                rule_files: [rules*.yaml]
                scrape_configs: [{job_name: pods, file_sd_configs: [{files: [targets.json], refresh_interval: 5s}]}]
                """);
        return new Prometheus(
                node,
                directory,
                node.spawn("exec prometheus --web.listen-address %s --config.file %s --storage.tsdb.path %s"
                        .formatted(ADDRESS, quote(configuration), quote(directory.resolve("data")))));
    }

    /** Scrapes the pods that run now, by their annotations. Debian's build of Prometheus cannot discover them itself. */
    void discoverPods() throws IOException, InterruptedException {
        ArrayNode targets = JsonMapper.shared().createArrayNode();
        for (JsonNode pod : node.get("pods --all-namespaces").path("items")) {
            JsonNode annotations = pod.at("/metadata/annotations");
            if (annotations.path("prometheus.io/scrape").asString("").equals("true")) {
                ObjectNode target = targets.addObject();
                target.putArray("targets")
                        .add(pod.at("/status/podIP").asString() + ":"
                                + annotations.path("prometheus.io/port").asString());
                target.putObject("labels")
                        .put(
                                "__metrics_path__",
                                annotations.path("prometheus.io/path").asString());
            }
        }
        Files.writeString(directory.resolve("targets.json"), targets.toString());
    }

    /** Returns the firing alerts, with their labels and annotations. */
    List<JsonNode> firingAlerts() throws IOException, InterruptedException {
        return get("alerts", "")
                .path("alerts")
                .valueStream()
                .filter(alert -> alert.path("state").asString().equals("firing"))
                .toList();
    }

    /** Returns the series of an instant query. */
    List<JsonNode> query(String expression) throws IOException, InterruptedException {
        return get("query", "--data-urlencode " + quote("query=" + expression))
                .path("result")
                .valueStream()
                .toList();
    }

    private JsonNode get(String path, String options) throws IOException, InterruptedException {
        JsonNode response = JsonMapper.shared()
                .readTree(node.run(
                        "curl --silent --retry 30 --retry-delay 1 --retry-all-errors --fail --get %s http://%s/api/v1/%s"
                                .formatted(options, ADDRESS, path)));
        return response.path("data");
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
