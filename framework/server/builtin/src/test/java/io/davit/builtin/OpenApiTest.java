package io.davit.builtin;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.kinds.ResourceDefinition;
import io.davit.kinds.SelectableField;
import io.davit.kinds.Subresource;
import io.davit.kinds.openapi.OpenApi;
import io.davit.kinds.openapi.OpenApiDocument;
import io.davit.model.GroupVersionKind;
import io.davit.model.json.Json;
import io.davit.schema.Schema;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class OpenApiTest {

    private static final List<ResourceDefinition> BUILT_IN_RESOURCES =
            BuiltInKinds.load().resources();
    private static final OpenApi OPEN_API = OpenApi.of(BUILT_IN_RESOURCES);
    private static final Pattern ENUM_ENTRY_PATTERN = Pattern.compile("(?m)^ - `\"(.*?)\"`");
    private static final String META_V1_PREFIX = "io.k8s.apimachinery.pkg.apis.meta.v1.";

    /** The values that kubectl explain shows must be those that clients validate against. */
    @Test
    void enumValuesInDescriptionsMatchSchema() {
        int compared = 0;
        for (JsonNode definition : Json.parse(OPEN_API.v2Document().json()).path("definitions")) {
            compared += assertDescriptionsListEnumValues(definition);
        }
        for (String path : Json.parse(OPEN_API.v3Index()).path("paths").propertyNames()) {
            for (JsonNode definition : parseV3Document(path).path("components").path("schemas")) {
                compared += assertDescriptionsListEnumValues(definition);
            }
        }
        assertThat(compared).isGreaterThan(200);
    }

    private static int assertDescriptionsListEnumValues(JsonNode definition) {
        int compared = 0;
        for (Map.Entry<String, JsonNode> property :
                definition.path("properties").properties()) {
            String text = property.getValue().path("description").asString("");
            int list = text.indexOf("Possible enum values:\n");
            List<String> values = new ArrayList<>();
            property.getValue().path("enum").forEach(value -> values.add(value.asString()));
            List<String> describedValues = list < 0
                    ? List.of()
                    : ENUM_ENTRY_PATTERN
                            .matcher(text.substring(list))
                            .results()
                            .map(entry -> entry.group(1))
                            .toList();
            assertThat(describedValues).as(property.getKey() + ": " + text).isEqualTo(values);
            compared += describedValues.isEmpty() ? 0 : 1;
        }
        return compared;
    }

    @Test
    void listsEveryV3DocumentWithHashInIndex() {
        JsonNode paths = Json.parse(OPEN_API.v3Index()).path("paths");
        assertThat(paths.propertyNames())
                .contains("api", "api/v1", "apis", "apis/apps", "apis/apps/v1", "apis/autoscaling/v2", "version");
        assertThat(paths.path("apis/apps/v1").path("serverRelativeURL").asString())
                .isEqualTo("/openapi/v3/apis/apps/v1?hash="
                        + v3Document("apis/apps/v1").hash());
        assertThat(OPEN_API.v3Document("apis/apps/v9")).isNull();
    }

    @Test
    void resolvesEverySchemaReference() {
        for (String path : Json.parse(OPEN_API.v3Index()).path("paths").propertyNames()) {
            JsonNode json = Json.parse(v3Document(path).json());
            Set<String> names =
                    new TreeSet<>(json.path("components").path("schemas").propertyNames());
            assertThat(names).as(path).containsAll(collectReferences(json, "#/components/schemas/"));
        }
        JsonNode v2 = Json.parse(OPEN_API.v2Document().json());
        assertThat(new TreeSet<>(v2.path("definitions").propertyNames()))
                .containsAll(collectReferences(v2, "#/definitions/"));
    }

    @Test
    void operationIdsAreUnique() {
        Set<String> seen = new HashSet<>();
        JsonNode paths = Json.parse(OPEN_API.v2Document().json()).path("paths");
        for (JsonNode path : paths) {
            for (JsonNode operation : path) {
                String id = operation.path("operationId").asString("");
                assertThat(id.isEmpty() || seen.add(id)).as(id).isTrue();
            }
        }
        assertThat(seen)
                .contains(
                        "readCoreV1NamespacedPod",
                        "listAppsV1DeploymentForAllNamespaces",
                        "deleteAppsV1CollectionNamespacedDeployment",
                        "connectCoreV1GetNamespacedPodExec",
                        "connectCoreV1PutNodeProxyWithPath",
                        "watchCoreV1NamespacedPodList",
                        "replaceCoreV1NamespaceFinalize",
                        "createCoreV1NamespacedServiceAccountToken",
                        "readRbacAuthorizationV1ClusterRole");
    }

    @Test
    void operationsDeclareActionGvkAndParameters() {
        JsonNode path = parseV3Document("apis/apps/v1")
                .path("paths")
                .path("/apis/apps/v1/namespaces/{namespace}/deployments/{name}");
        JsonNode delete = path.path("delete");
        assertThat(delete.path("x-kubernetes-action").asString()).isEqualTo("delete");
        assertThat(delete.path("x-kubernetes-group-version-kind"))
                .isEqualTo(parseTree("{'group':'apps','version':'v1','kind':'Deployment'}"));
        assertThat(parameterNames(delete.path("parameters")))
                .containsExactly(
                        "dryRun",
                        "gracePeriodSeconds",
                        "ignoreStoreReadErrorWithClusterBreakingPotential",
                        "orphanDependents",
                        "propagationPolicy");
        assertThat(parameterNames(path.path("parameters"))).containsExactly("name", "namespace", "pretty");
    }

    @Test
    void parametersHaveUpstreamDescriptions() {
        JsonNode pods = parseV3Document("api/v1").path("paths").path("/api/v1/namespaces/{namespace}/pods");
        assertThat(parameterDescription(pods.path("get"), "limit"))
                .startsWith("limit is a maximum number of responses to return for a list call.");
        assertThat(parameterDescription(pods.path("post"), "fieldManager")).doesNotContain("apply-patch");
        JsonNode pod = parseV3Document("api/v1").path("paths").path("/api/v1/namespaces/{namespace}/pods/{name}");
        assertThat(parameterDescription(pod.path("patch"), "fieldManager")).contains("required for apply requests");
        assertThat(parameterDescription(pod, "name")).isEqualTo("name of the Pod");
        JsonNode log = parseV3Document("api/v1").path("paths").path("/api/v1/namespaces/{namespace}/pods/{name}/log");
        assertThat(parameterDescription(log, "follow"))
                .isEqualTo("Follow the log stream of the pod. Defaults to false.");
        assertThat(parameterDescription(log, "sinceTime")).isEmpty();
    }

    @Test
    void operationsHaveDescriptions() {
        JsonNode paths = parseV3Document("api/v1").path("paths");
        assertThat(Map.of(
                        "/api/v1/componentstatuses", "list objects of kind ComponentStatus",
                        "/api/v1/pods", "list or watch objects of kind Pod",
                        "/api/v1/watch/pods",
                                "watch individual changes to a list of Pod. deprecated: use the 'watch' parameter"
                                        + " with a list operation instead.",
                        "/api/v1/namespaces/{namespace}/pods/{name}/exec", "connect GET requests to exec of Pod"))
                .allSatisfy((path, text) ->
                        assertThat(operationDescription(paths, path, "get")).isEqualTo(text));
        assertThat(operationDescription(paths, "/api/v1/namespaces/{namespace}/events", "post"))
                .isEqualTo("create an Event");
        assertThat(operationDescription(paths, "/api/v1/namespaces/{namespace}/endpoints", "post"))
                .isEqualTo("create Endpoints");
        assertThat(operationDescription(paths, "/api/v1/namespaces/{namespace}/pods/{name}/eviction", "post"))
                .isEqualTo("create eviction of a Pod");
        assertThat(operationDescription(paths, "/api/v1/namespaces/{namespace}/pods/{name}/status", "put"))
                .isEqualTo("replace status of the specified Pod");
    }

    @Test
    void v2SharesCommonParameters() {
        JsonNode v2 = Json.parse(OPEN_API.v2Document().json());
        JsonNode pods = v2.path("paths").path("/api/v1/namespaces/{namespace}/pods");
        assertThat(collectReferences(pods.path("parameters"), "#/parameters/"))
                .contains("namespace-vgWSWtn3", "pretty-tJGM1-ng");
        assertThat(parameterNames(pods.path("post").path("parameters"))).contains("body", "dryRun", "fieldValidation");
        assertThat(new TreeSet<>(v2.path("parameters").propertyNames()))
                .isEqualTo(collectReferences(v2, "#/parameters/"));
    }

    @Test
    void preservesSchemaAttributesOfInlinedFields() {
        JsonNode ephemeral = parseV3Document("api/v1")
                .path("components")
                .path("schemas")
                .path("io.k8s.api.core.v1.EphemeralContainer");
        assertThat(ephemeral.path("required")).isEqualTo(parseTree("['name']"));
        assertThat(ephemeral.at("/properties/env/x-kubernetes-list-map-keys")).isEqualTo(parseTree("['name']"));
        assertThat(ephemeral.at("/properties/imagePullPolicy/enum"))
                .isEqualTo(parseTree("['Always','IfNotPresent','Never']"));
    }

    @Test
    void patchOperationsSupportServerSideApply() {
        JsonNode patch = parseV3Document("apis/apps/v1")
                .path("paths")
                .path("/apis/apps/v1/namespaces/{namespace}/deployments/{name}")
                .path("patch");
        assertThat(patch.path("requestBody").path("content").propertyNames())
                .containsExactly(
                        "application/apply-patch+yaml",
                        "application/json-patch+json",
                        "application/merge-patch+json",
                        "application/strategic-merge-patch+json");
    }

    @Test
    void schemasCarryDefaultsEnumsAndMergeStrategies() {
        JsonNode schemas = parseV3Document("api/v1").path("components").path("schemas");
        assertThat(withoutDescriptions(schemas.path("io.k8s.api.core.v1.ServicePort")
                        .path("properties")
                        .path("protocol")))
                .isEqualTo(parseTree("{'type':'string','default':'TCP','enum':['SCTP','TCP','UDP']}"));
        assertThat(withoutDescriptions(schemas.path("io.k8s.api.core.v1.Container")
                        .path("properties")
                        .path("ports")))
                .isEqualTo(parseTree("{'type':'array','items':{'default':{},'allOf':[{'$ref':"
                        + "'#/components/schemas/io.k8s.api.core.v1.ContainerPort'}]},"
                        + "'x-kubernetes-list-map-keys':['containerPort','protocol'],'x-kubernetes-list-type':'map',"
                        + "'x-kubernetes-patch-merge-key':'containerPort','x-kubernetes-patch-strategy':'merge'}"));
        assertThat(withoutDescriptions(schemas.path("io.k8s.api.core.v1.ServiceSpec")
                        .path("properties")
                        .path("ipFamilies")))
                .isEqualTo(parseTree("{'type':'array','items':{'type':'string','default':'','enum':['','IPv4','IPv6']},"
                        + "'x-kubernetes-list-type':'atomic'}"));
        assertThat(withoutDescriptions(schemas.path("io.k8s.apimachinery.pkg.util.intstr.IntOrString")))
                .isEqualTo(parseTree("{'format':'int-or-string','oneOf':[{'type':'integer'},{'type':'string'}]}"));
        assertThat(schemas.path("io.k8s.api.core.v1.ConfigMap")
                        .path("properties")
                        .path("data")
                        .path("description")
                        .asString())
                .startsWith("Data contains the configuration data.");
    }

    @Test
    void watchEventGvkIncludesDocumentGroupVersion() {
        assertThat(parseV3Document("apis/apps/v1")
                        .path("components")
                        .path("schemas")
                        .path(META_V1_PREFIX + "WatchEvent")
                        .path("x-kubernetes-group-version-kind"))
                .isEqualTo(
                        parseTree(
                                "[{'group':'','kind':'WatchEvent','version':'v1'},{'group':'apps','kind':'WatchEvent','version':'v1'}]"));
    }

    @Test
    void v2UsesPlainReferencesAndNoDefaults() {
        JsonNode spec = Json.parse(OPEN_API.v2Document().json())
                .path("definitions")
                .path("io.k8s.api.apps.v1.DeploymentSpec")
                .path("properties");
        assertThat(withoutDescriptions(spec.path("template")))
                .isEqualTo(parseTree("{'$ref':'#/definitions/io.k8s.api.core.v1.PodTemplateSpec'}"));
        assertThat(withoutDescriptions(spec.path("strategy")))
                .isEqualTo(
                        parseTree(
                                "{'$ref':'#/definitions/io.k8s.api.apps.v1.DeploymentStrategy','x-kubernetes-patch-strategy':'retainKeys'}"));
    }

    @Test
    void publishesSchemasAndPathsForCustomResource() {
        ResourceDefinition things = thingResourceDefinition(
                "{'type':'object','description':'A thing.','properties':{'spec':{'type':'object',"
                        + "'properties':{'ios':{'x-kubernetes-int-or-string':true},'emb':{'type':'object',"
                        + "'x-kubernetes-embedded-resource':true,'x-kubernetes-preserve-unknown-fields':true},"
                        + "'n':{'type':'integer','default':3,'nullable':true}}}}}");
        OpenApi api = OpenApi.of(List.of(things));
        JsonNode json = Json.parse(Objects.requireNonNull(api.v3Document("apis/stable.example.com/v1"))
                .json());
        JsonNode thing = json.path("components").path("schemas").path("com.example.stable.v1.Thing");
        assertThat(thing.path("properties").propertyNames()).contains("apiVersion", "kind", "metadata", "spec");
        assertThat(thing.path("x-kubernetes-group-version-kind"))
                .isEqualTo(parseTree("[{'group':'stable.example.com','kind':'Thing','version':'v1'}]"));
        JsonNode spec = thing.path("properties").path("spec").path("properties");
        assertThat(spec.path("ios").path("anyOf")).isEqualTo(parseTree("[{'type':'integer'},{'type':'string'}]"));
        assertThat(spec.path("emb").path("required")).isEqualTo(parseTree("['kind','apiVersion']"));
        assertThat(spec.path("emb").path("properties").propertyNames()).contains("apiVersion", "kind", "metadata");
        assertThat(json.path("info")).isEqualTo(parseTree("{'title':'Kubernetes CRD Swagger','version':'v0.1.0'}"));
        assertThat(thing.path("x-kubernetes-selectable-fields")).isEqualTo(parseTree("[{'fieldPath':'spec.n'}]"));
        assertThat(parameterNames(json.path("paths")
                        .path("/apis/stable.example.com/v1/namespaces/{namespace}/things/{name}")
                        .path("get")
                        .path("parameters")))
                .containsExactly("resourceVersion");
        assertThat(spec.path("n")).isEqualTo(parseTree("{'type':'integer','default':3,'nullable':true}"));
        assertThat(json.path("components")
                        .path("schemas")
                        .path("com.example.stable.v1.ThingList")
                        .path("required"))
                .isEqualTo(parseTree("['items']"));
        assertThat(json.path("paths").propertyNames())
                .contains(
                        "/apis/stable.example.com/v1/namespaces/{namespace}/things/{name}/status",
                        "/apis/stable.example.com/v1/things");
        JsonNode v2 = Json.parse(api.v2Document().json()).path("definitions").path("com.example.stable.v1.Thing");
        assertThat(v2.path("properties")
                        .path("spec")
                        .path("properties")
                        .path("n")
                        .has("type"))
                .isFalse();
        assertThat(v2.path("properties").path("metadata").path("$ref").asString())
                .isEqualTo("#/definitions/" + META_V1_PREFIX + "ObjectMeta");
    }

    @Test
    void regeneratesOnlyDocumentsAffectedByCrdChange() {
        List<ResourceDefinition> served = new ArrayList<>(BUILT_IN_RESOURCES);
        served.add(thingResourceDefinition("{'type':'object'}"));
        OpenApi before = OpenApi.of(served);
        OpenApiDocument apps = before.v3Document("apis/apps/v1");
        served.set(served.size() - 1, thingResourceDefinition("{'type':'object','description':'Changed.'}"));
        OpenApi after = before.withResources(served);
        assertThat(after.v3Document("apis/apps/v1")).isSameAs(apps);
        assertThat(after.v3Hash("apis/stable.example.com/v1"))
                .isNotNull()
                .isNotEqualTo(before.v3Hash("apis/stable.example.com/v1"));
        assertThat(after.v2Document().hash()).isNotEqualTo(before.v2Document().hash());
    }

    @Test
    void hashesAreDeterministic() {
        assertThat(OpenApi.of(BuiltInKinds.load().resources()).v3Hash("api/v1")).isEqualTo(OPEN_API.v3Hash("api/v1"));
    }

    @Test
    void includesSchemasAndOperationsInProtobufDocuments() {
        for (byte[] protobuf :
                List.of(OPEN_API.v2Document().protobuf(), v3Document("api/v1").protobuf())) {
            String text = new String(protobuf, StandardCharsets.ISO_8859_1);
            // Names, descriptions and extensions are plain strings in the wire format.
            assertThat(text)
                    .contains("Kubernetes")
                    .contains("readCoreV1NamespacedPod")
                    .contains("io.k8s.api.core.v1.PodSpec")
                    .contains("x-kubernetes-group-version-kind")
                    .contains("{\"group\":\"\",\"kind\":\"Pod\",\"version\":\"v1\"}");
        }
    }

    private static ResourceDefinition thingResourceDefinition(String schema) {
        GroupVersionKind kind = new GroupVersionKind("stable.example.com", "v1", "Thing");
        Schema read = Schema.read((ObjectNode) parseTree(schema));
        return ResourceDefinition.builder(kind, "things")
                .namespaced(true)
                .customResource(true)
                .verbs(Set.of("create", "delete", "deletecollection", "get", "list", "patch", "update", "watch"))
                .subresource(new Subresource("status", kind, false, Set.of("get", "patch", "update")))
                .selectableFields(List.of(SelectableField.of("spec.n")))
                .schema(() -> read)
                .build();
    }

    private static OpenApiDocument v3Document(String path) {
        return Objects.requireNonNull(OPEN_API.v3Document(path), path);
    }

    private static JsonNode parseV3Document(String path) {
        return Json.parse(v3Document(path).json());
    }

    private static Set<String> collectReferences(JsonNode node, String prefix) {
        Set<String> found = new TreeSet<>();
        node.findValues("$ref").stream()
                .filter(reference -> reference.asString("").startsWith(prefix))
                .forEach(reference -> found.add(reference.asString().substring(prefix.length())));
        return found;
    }

    private static String parameterDescription(JsonNode operation, String name) {
        return operation
                .path("parameters")
                .valueStream()
                .filter(parameter -> parameter.path("name").asString("").equals(name))
                .map(parameter -> parameter.path("description").asString(""))
                .findFirst()
                .orElse("");
    }

    private static String operationDescription(JsonNode paths, String path, String method) {
        return paths.path(path).path(method).path("description").asString("");
    }

    private static List<String> parameterNames(JsonNode parameters) {
        List<String> names = new ArrayList<>();
        parameters.forEach(parameter -> names.add(parameter.path("name").asString()));
        return names;
    }

    private static JsonNode withoutDescriptions(JsonNode schema) {
        ObjectNode bare = (ObjectNode) schema.deepCopy();
        bare.remove("description");
        return bare;
    }

    private static JsonNode parseTree(String json) {
        return Json.parse(json.replace('\'', '"'));
    }
}
