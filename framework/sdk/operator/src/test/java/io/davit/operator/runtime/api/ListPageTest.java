package io.davit.operator.runtime.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class ListPageTest {

    private static final ObjectMapper MAPPER = new KubernetesJson().mapper();

    private static final String RESOURCE_CLAIM_JSON = """
            {"metadata": {"name": "%s"}, "spec": {"devices": {"config": [{"opaque": {"parameters": %s}}]}}}""";

    private static <T extends HasMetadata> ListPage<T> readPage(String json, Class<T> type) throws IOException {
        return ListPage.read(json.getBytes(UTF_8), MAPPER, type);
    }

    private static <T extends HasMetadata> List<T> readItems(Class<T> type, String... items) throws IOException {
        return readPage("{\"items\": [" + String.join(", ", items) + "]}", type).items();
    }

    private static String unreadableMessage(HasMetadata object) {
        return Unreadable.findMarker(object).map(Unreadable::message).orElse("readable");
    }

    @Test
    void readsItemsAndTheContinueToken() throws IOException {
        ListPage<ConfigMap> page = readPage("""
                {"kind": "ConfigMapList", "items": [{"metadata": {"name": "a"}}, {"metadata": {"name": "b"}}],
                 "metadata": {"resourceVersion": "7", "continue": "here"}}""", ConfigMap.class);

        assertThat(page.items())
                .extracting(each -> each.getMetadata().getName())
                .containsExactly("a", "b");
        assertThat(page.metadata().getResourceVersion()).isEqualTo("7");
        assertThat(page.metadata().getContinue()).isEqualTo("here");
    }

    @Test
    void treatsNullItemsAsEmpty() throws IOException {
        assertThat(readPage("{\"items\": null, \"metadata\": {}}", ConfigMap.class)
                        .items())
                .isEmpty();
    }

    @Test
    void invalidFieldDoesNotAffectRestOfPage() throws IOException {
        List<Pod> pods =
                readItems(Pod.class, "{\"metadata\": {\"name\": \"ä\"}}", """
                {"metadata": {"name": "b", "namespace": "n"},
                 "spec": {"nodeName": "one", "containers": [{"ports": [{"containerPort": 3000000000}]}]}}""", "{\"metadata\": {\"name\": \"c\"}}");

        assertThat(pods)
                .extracting(ListPageTest::unreadableMessage)
                .containsExactly(
                        "readable",
                        "Pod n/b cannot be read: spec.containers[0].ports[0].containerPort is not a valid Integer",
                        "readable");
        assertThat(pods.get(1).getSpec().getNodeName()).isEqualTo("one");
    }

    @Test
    void fallsBackToEmptySpecWhenSpecIsUnreadable() throws IOException {
        String ports = String.join(",", Collections.nCopies(20, "{\"containerPort\": 3000000000}"));

        List<Pod> pods =
                readItems(Pod.class, "{\"metadata\": {\"name\": \"a\"}, \"spec\": [[]]}", """
                {"metadata": {"name": "b"}, "spec": {"containers": [{"ports": [%s]}]}, "status": {"phase": "Running"}}""".formatted(ports));

        assertThat(pods).extracting(Pod::getSpec).containsExactly(new PodSpec(), new PodSpec());
        assertThat(pods.get(1).getStatus().getPhase()).isEqualTo("Running");
    }

    @Test
    void failsToSerializeCopyOfUnreadableObject() throws IOException {
        Pod pod = readItems(Pod.class, "{\"metadata\": {\"name\": \"b\"}, \"spec\": {\"priority\": \"high\"}}")
                .getFirst();

        assertThatThrownBy(() -> MAPPER.writeValueAsString(new PodBuilder(pod).build()))
                .hasMessageContaining("Pod b cannot be read: spec.priority is not a valid Integer");
    }

    @Test
    void keepsEmbeddedJsonRaw() throws IOException {
        for (String parameters : List.of(
                "{\"apiVersion\": \"v1\", \"kind\": \"ConfigMap\", \"data\": {\"a\": {\"b\": null}}}",
                "{\"apiVersion\": \"v1\", \"kind\": \"Pod\", \"spec\": {\"priority\": \"1\", \"volumes\": []}}",
                "{\"apiVersion\": \"a/v1\", \"kind\": \"B\", \"metadata\": 1}",
                "[1, \"two\"]")) {
            ResourceClaim claim = readItems(ResourceClaim.class, RESOURCE_CLAIM_JSON.formatted("a", parameters))
                    .getFirst();

            assertThat(MAPPER.readTree(MAPPER.writeValueAsString(claim.edit().build()))
                            .at("/spec/devices/config/0/opaque/parameters"))
                    .isEqualTo(MAPPER.readTree(parameters));
        }
    }

    @Test
    void marksOnlyObjectsExceedingParserLimitsAsUnreadable() throws IOException {
        List<ResourceClaim> claims = readItems(
                ResourceClaim.class,
                RESOURCE_CLAIM_JSON.formatted("deep", "[".repeat(5000) + "]".repeat(5000)),
                RESOURCE_CLAIM_JSON.formatted("number", "0." + "1".repeat(2000)),
                RESOURCE_CLAIM_JSON.formatted("name", "{\"" + "n".repeat(60_000) + "\": 1}"),
                RESOURCE_CLAIM_JSON.formatted("plain", "{}"));

        assertThat(claims)
                .extracting(each -> Unreadable.findMarker(each).isPresent())
                .containsExactly(true, true, true, false);
        assertThat(unreadableMessage(claims.getFirst()))
                .startsWith("ResourceClaim deep cannot be read: spec.devices.config[0].opaque.parameters");
    }

    @Test
    void keepsTheMetadataWhenJacksonRejectsTheClass() throws IOException {
        assertThat(readItems(Broken.class)).isEmpty();
        assertThat(unreadableMessage(readItems(Broken.class, "{\"metadata\": {\"name\": \"a\"}}")
                        .getFirst()))
                .startsWith("Broken a cannot be read")
                .contains("Conflicting setter definitions");
    }

    @Group("example.com")
    @Version("v1")
    @SuppressWarnings("unused")
    private static final class Broken extends CustomResource<String, Void> {

        @JsonProperty("same")
        public void first(String value) {}

        @JsonProperty("same")
        public void second(String value) {}
    }
}
