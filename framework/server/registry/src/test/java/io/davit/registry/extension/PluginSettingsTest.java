package io.davit.registry.extension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.model.GroupResource;
import io.davit.model.json.Json;
import io.davit.registry.TestRegistry;
import io.davit.registry.admission.PodNodeSelector;
import io.davit.registry.admission.PodTolerationRestriction;
import io.davit.registry.admission.events.EventLimit;
import io.davit.registry.admission.image.ImagePolicy;
import io.davit.registry.admission.podsecurity.NamespacePolicy;
import io.davit.registry.admission.podsecurity.PodSecuritySettings;
import io.davit.registry.admission.quota.LimitedResource;
import io.davit.registry.request.ResourceTarget;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

class PluginSettingsTest {

    private static final String MINIMAL_SPEC = "'containers':[{'name':'c','image':'i'}]";
    private static final String DEFAULT_TOLERATION = "{'key':'usual','operator':'Exists'}";
    private static final String COMMON_TOLERATIONS = "{'key':'node.kubernetes.io/not-ready','operator':'Exists'},"
            + "{'key':'node.kubernetes.io/unreachable','operator':'Exists'}";

    private static final PluginSettings SETTINGS = new PluginSettings(
            new PodSecuritySettings(
                    NamespacePolicy.of(Map.of(NamespacePolicy.LABEL_PREFIX + "enforce", "baseline")),
                    Set.of("ada"),
                    Set.of("kube-system"),
                    Set.of("sandbox")),
            new PodNodeSelector.Settings(Map.of("zone", "a"), Map.of("kept", Map.of("zone", "a", "disk", "fast"))),
            new PodTolerationRestriction.Settings((ArrayNode) parseJson("[" + DEFAULT_TOLERATION + "]"), (ArrayNode)
                    parseJson("[" + DEFAULT_TOLERATION + "," + COMMON_TOLERATIONS + "]")),
            List.of(new EventLimit(EventLimit.Type.NAMESPACE, 1, 2, 10)),
            List.of(new LimitedResource(
                    new GroupResource("", "pods"),
                    List.of(),
                    List.of(parseJson(
                            "{'scopeName':'PriorityClass','operator':'In','values':['system-node-critical']}")))));

    private static TestRegistry localRegistry;

    @BeforeAll
    static void start() {
        localRegistry =
                new TestRegistry(new Extensions(delegate -> delegate, List.of(), ImagePolicy.MISSING, SETTINGS));
        for (String plugin : List.of("PodNodeSelector", "PodTolerationRestriction", "EventRateLimit")) {
            localRegistry.registry().enableAdmission(plugin);
        }
        createNamespace("kept", "{}");
        createNamespace("own", """
                {'scheduler.alpha.kubernetes.io/node-selector':'zone=b','scheduler.alpha.kubernetes.io/defaultTolerations':'',
                 'scheduler.alpha.kubernetes.io/tolerationsWhitelist':''}""");
    }

    @AfterAll
    static void close() {
        localRegistry.close();
    }

    @Test
    void podSecurityDefaultsApplyWithoutLabels() {
        String host = "'hostPID':true," + MINIMAL_SPEC;
        assertThatThrownBy(() -> createPod("default", host))
                .hasMessageContaining("violates PodSecurity \"baseline:latest\"");
        createPod("kube-system", host);
        localRegistry.create(localRegistry.target("node.k8s.io/v1/runtimeclasses", "", ""), """
                {'apiVersion':'node.k8s.io/v1','kind':'RuntimeClass','metadata':{'name':'sandbox'},'handler':'s'}""");
        createPod("default", "'runtimeClassName':'sandbox'," + host);
    }

    @Test
    void appliesTheNamespacesNodeSelector() {
        assertThat(createPod("default", MINIMAL_SPEC).path("spec").path("nodeSelector"))
                .isEqualTo(parseJson("{'zone':'a'}"));
        assertThat(createPod("own", MINIMAL_SPEC).path("spec").path("nodeSelector"))
                .isEqualTo(parseJson("{'zone':'b'}"));
        assertThatThrownBy(() -> createPod("own", "'nodeSelector':{'zone':'a'}," + MINIMAL_SPEC))
                .hasMessageContaining("pod node label selector conflicts with its namespace node label selector");
        createPod("kept", "'nodeSelector':{'disk':'fast'}," + MINIMAL_SPEC);
        assertThatThrownBy(() -> createPod("kept", "'nodeSelector':{'gpu':'any'}," + MINIMAL_SPEC))
                .hasMessageContaining("pod node label selector labels conflict with its namespace whitelist");
    }

    @Test
    void appliesTheNamespacesTolerations() {
        assertThat(tolerationKeys(createPod("default", MINIMAL_SPEC)))
                .containsExactly("node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable", "usual");
        String other = "'tolerations':[{'key':'other','operator':'Exists'}]," + MINIMAL_SPEC;
        assertThatThrownBy(() -> createPod("default", other))
                .hasMessageContaining("conflict with its cluster whitelist");
        assertThat(tolerationKeys(createPod("own", other))).contains("other").doesNotContain("usual");
    }

    @Test
    void requiresCoveringQuotaForLimitedPriorityClass() {
        String important = "'priorityClassName':'system-node-critical'," + MINIMAL_SPEC;
        assertThatThrownBy(() -> createPod("default", important))
                .hasMessageContaining(
                        "insufficient quota to match these scopes: [{PriorityClass In [system-node-critical]}]");
        localRegistry.create(localRegistry.target("v1/resourcequotas", "kept", ""), """
                {'apiVersion':'v1','kind':'ResourceQuota','metadata':{'name':'q'},'spec':{'hard':{'pods':'1'},
                 'scopeSelector':{'matchExpressions':[{'scopeName':'PriorityClass','operator':'Exists'}]}}}""");
        createPod("kept", important);
    }

    @Test
    void eventsAreRateLimited() {
        ResourceTarget events = localRegistry.target("v1/events", "default", "");
        String event = """
                {'apiVersion':'v1','kind':'Event','metadata':{'generateName':'e'},'involvedObject':{'namespace':'default'}}""";
        localRegistry.create(events, event);
        assertThatThrownBy(() -> {
                    for (int i = 0; i < 1000; i++) {
                        localRegistry.create(events, event);
                    }
                })
                .hasMessage("Too many requests: limit reached on type Namespace for key default");
    }

    private static void createNamespace(String name, String annotations) {
        localRegistry.create(
                localRegistry.target("v1/namespaces", "", ""),
                "{'apiVersion':'v1','kind':'Namespace','metadata':{'name':'%s','annotations':%s}}"
                        .formatted(name, annotations));
    }

    private static ObjectNode createPod(String namespace, String spec) {
        return localRegistry.create(
                localRegistry.target("v1/pods", namespace, ""),
                "{'apiVersion':'v1','kind':'Pod','metadata':{'generateName':'p'},'spec':{" + spec + "}}");
    }

    private static List<String> tolerationKeys(ObjectNode pod) {
        return pod.path("spec")
                .path("tolerations")
                .valueStream()
                .map(each -> each.path("key").asString(""))
                .toList();
    }

    private static JsonNode parseJson(String text) {
        return Json.parse(text.replace('\'', '"'));
    }
}
