package com.example.webpages;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Loads the files that StuckResourcesIT has saved from a real cluster into the project of {@code davit new}. */
@OperatorTest
class SavedPagesTest {

    private static final String FAULTS = """
            image, ImagePullBackOff
            scheduling, Unschedulable
            volume, FailedMount
            memory, OOMKilled
            crash, CrashLoopBackOff
            deadline, DeploymentFailed
            """;

    private final KubernetesSerialization yaml = new KubernetesSerialization();

    @ParameterizedTest
    @CsvSource(textBlock = FAULTS)
    void keepsTheConditions(String page, String reason, TestCluster cluster, KubernetesClient client)
            throws IOException {
        WebPage loaded = cluster.load("/saved/" + page + ".yaml");

        assertThat(conditionsOf(loaded, client))
                .contains("Ready=False " + reason)
                .isEqualTo(conditionsOf(readFile(page).at("/items/0")));
    }

    /** Without the saved status, the conditions can only come from the operator. */
    @ParameterizedTest
    @CsvSource(textBlock = FAULTS)
    void computesTheConditionsAgain(String page, String reason, TestCluster cluster, KubernetesClient client)
            throws IOException {
        JsonNode file = readFile(page);
        List<String> saved = conditionsOf(file.at("/items/0"));
        ((ObjectNode) file.at("/items/0")).remove("status");

        WebPage loaded = cluster.load(yaml.asYaml(file));
        cluster.advance(Duration.ofMinutes(1));

        cluster.awaitReason(loaded, reason);
        assertThat(conditionsOf(loaded, client)).isEqualTo(saved);
    }

    @Test
    void staysUntilItsFinalizerIsRemoved(TestCluster cluster, KubernetesClient client) {
        WebPage loaded = cluster.load("/saved/finalizer.yaml");
        assertThat(loaded.isMarkedForDeletion()).isTrue();
        assertThat(loaded.getFinalizers()).containsExactly("example.com/archive");

        client.resource(loaded).accept(page -> page.removeFinalizer("example.com/archive"));

        cluster.awaitDeleted(loaded);
    }

    private JsonNode readFile(String page) throws IOException {
        return yaml.unmarshal(Files.readString(Path.of("src/test/resources/saved", page + ".yaml")), JsonNode.class);
    }

    private List<String> conditionsOf(WebPage page, KubernetesClient client) {
        String path = "/apis/example.com/v1/namespaces/shop/webpages/" + page.getMetadata().getName();
        return conditionsOf(yaml.unmarshal(client.raw(path), JsonNode.class));
    }

    private static List<String> conditionsOf(JsonNode page) {
        return page.at("/status/conditions")
                .valueStream()
                .map(each -> each.path("type").asText() + "=" + each.path("status").asText() + " "
                        + each.path("reason").asText())
                .sorted()
                .toList();
    }
}
