package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A user of the apps of a standalone application that runs on a node. */
record TargetUser(Node node, Path kubeconfig) {

    String kubectl(String arguments) throws IOException, InterruptedException {
        return node.run("kubectl --kubeconfig %s %s".formatted(quote(kubeconfig), arguments));
    }

    void apply(String namespace, String name, String region, String image) throws IOException, InterruptedException {
        kubectl("apply -f " + node.writeTempFile("""
                apiVersion: hosting.example.org/v1
                kind: App
                metadata: {namespace: %s, name: %s}
                spec: {region: %s, image: '%s'}
                """.formatted(namespace, name, region, image)));
    }

    /** Waits until the status, reason and message of Ready have all these parts, and returns them. */
    String awaitCondition(String app, String... parts) throws IOException, InterruptedException {
        Node.eventually(() -> assertThat(readyCondition(app)).contains(parts));
        return readyCondition(app);
    }

    void awaitReady(String app) throws IOException, InterruptedException {
        awaitCondition(app, "Ready=True");
    }

    private String readyCondition(String app) throws IOException, InterruptedException {
        JsonNode object = JsonMapper.shared().readTree(kubectl("get -o json app " + app));
        return object.at("/status/conditions")
                .valueStream()
                .filter(each -> each.path("type").asString().equals("Ready")
                        && each.path("observedGeneration").equals(object.at("/metadata/generation")))
                .map(each -> "Ready=%s %s %s"
                        .formatted(
                                each.path("status").asString(),
                                each.path("reason").asString(),
                                each.path("message").asString("")))
                .findFirst()
                .orElse("");
    }
}
