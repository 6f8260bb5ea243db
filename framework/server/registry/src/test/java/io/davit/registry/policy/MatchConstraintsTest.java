package io.davit.registry.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.GroupVersionResource;
import io.davit.model.json.Json;
import io.davit.policy.MatchConstraints;
import io.davit.policy.MatchedVersion;
import io.davit.registry.Registry;
import io.davit.registry.admission.Operation;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.Body;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.write.WriteOptions;
import io.davit.storage.memory.MemoryStore;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class MatchConstraintsTest {

    private static final String HPA_V1_CONSTRAINTS_TEMPLATE = """
            {"matchPolicy":"%s","namespaceSelector":%s,"objectSelector":%s,"excludeResourceRules":%s,
             "resourceRules":[{"operations":["CREATE","UPDATE"],"apiGroups":["autoscaling"],"apiVersions":["v1"],
               "resources":["horizontalpodautoscalers"]}]}""";

    private final MemoryStore store = MemoryStore.create();
    private final Registry registry = Registry.open(store, Clock.systemUTC());

    @AfterEach
    void close() {
        registry.close();
        store.close();
    }

    @Test
    void exactMatchPolicyMatchesOnlyListedVersion() {
        MatchConstraints exact = matchConstraints("Exact", "{}", "{}", "[]");
        assertThat(exact.match(hpaCreateRequest("v1", objectWithLabels("")))).isNotNull();
        assertThat(exact.match(hpaCreateRequest("v2", objectWithLabels("")))).isNull();
    }

    @Test
    void equivalentPolicyConvertsToTheRulesVersion() {
        MatchedVersion match = Objects.requireNonNull(
                matchConstraints("Equivalent", "{}", "{}", "[]").match(hpaCreateRequest("v2", objectWithLabels(""))));
        assertThat(match.resource().version()).isEqualTo("v1");
        assertThat(match.kind().version()).isEqualTo("v1");
    }

    @Test
    void skipsRequestMatchingExcludeResourceRules() {
        String excluded = """
                [{"operations":["*"],"apiGroups":["*"],"apiVersions":["*"],"resources":["*"],"resourceNames":["a"]}]""";
        MatchConstraints constraint = matchConstraints("Equivalent", "{}", "{}", excluded);
        assertThat(constraint.match(hpaCreateRequest("v1", objectWithLabels(""))))
                .isNull();
    }

    @Test
    void matchesObjectSelectorAgainstOldOrNewObject() {
        MatchConstraints constraint = matchConstraints("Exact", "{}", "{\"matchLabels\":{\"use\":\"me\"}}", "[]");
        assertThat(constraint.match(hpaCreateRequest("v1", objectWithLabels(""))))
                .isNull();
        assertThat(constraint.match(hpaCreateRequest("v1", objectWithLabels("\"use\":\"me\""))))
                .isNotNull();
        assertThat(constraint.match(hpaUpdateRequest(objectWithLabels(""), objectWithLabels("\"use\":\"me\""))))
                .isNotNull();
    }

    @Test
    void matchesNamespaceSelectorAgainstNamespaceLabels() {
        create(
                "namespaces",
                "",
                "{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"metadata\":{\"name\":\"blue\",\"labels\":{\"team\":\"blue\"}}}");
        MatchConstraints constraint = matchConstraints("Exact", "{\"matchLabels\":{\"team\":\"blue\"}}", "{}", "[]");
        assertThat(constraint.match(hpaCreateRequest("v1", objectWithLabels(""))))
                .isNull();
        ServedVersion servedVersion = servedVersion("autoscaling", "v1", "horizontalpodautoscalers");
        assertThat(constraint.match(request(Operation.CREATE, servedVersion, "blue", objectWithLabels(""), null)))
                .isNotNull();
    }

    private MatchConstraints matchConstraints(String policy, String namespaces, String objects, String excluded) {
        return MatchConstraints.of(
                parseTree(HPA_V1_CONSTRAINTS_TEMPLATE.formatted(policy, namespaces, objects, excluded)));
    }

    private VersionedAdmissionRequest hpaCreateRequest(String version, ObjectNode object) {
        return request(
                Operation.CREATE,
                servedVersion("autoscaling", version, "horizontalpodautoscalers"),
                "default",
                object,
                null);
    }

    private VersionedAdmissionRequest hpaUpdateRequest(ObjectNode object, ObjectNode old) {
        return request(
                Operation.UPDATE,
                servedVersion("autoscaling", "v1", "horizontalpodautoscalers"),
                "default",
                object,
                old);
    }

    private VersionedAdmissionRequest request(
            Operation operation,
            ServedVersion servedVersion,
            String namespace,
            @Nullable ObjectNode object,
            @Nullable ObjectNode old) {
        ResourceTarget target = ResourceTarget.of(servedVersion, namespace, "a");
        return new VersionedAdmissionRequest(
                WriteOptions.system().attributes(operation, target, object, old),
                registry.catalog(),
                registry.authorizer());
    }

    private static ObjectNode objectWithLabels(String labels) {
        return parseTree("{\"metadata\":{\"name\":\"a\",\"labels\":{" + labels + "}}}");
    }

    private void create(String resource, String namespace, String json) {
        registry.writer()
                .create(
                        ResourceTarget.of(servedVersion("", "v1", resource), namespace, ""),
                        Body.of(parseTree(json)),
                        WriteOptions.system());
    }

    private ServedVersion servedVersion(String group, String version, String resource) {
        return Objects.requireNonNull(registry.catalog().find(new GroupVersionResource(group, version, resource)));
    }

    private static ObjectNode parseTree(String json) {
        return Json.parseObject(json.getBytes(StandardCharsets.UTF_8));
    }
}
