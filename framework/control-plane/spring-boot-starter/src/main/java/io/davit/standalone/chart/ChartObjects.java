package io.davit.standalone.chart;

import io.davit.apiserver.application.HostedApplication;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.webhook.registration.WebhookPaths;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Derives the objects that Helm would install for some charts, except those that run a pod. */
public final class ChartObjects {

    private static final String RBAC_GROUP = "rbac.authorization.k8s.io";
    private static final String ROLE_NAME = "davit:" + ApplicationAccount.NAME;

    /** What the chart's template replaces with the name of the webhook Service. */
    private static final String SERVICE_PLACEHOLDER = "webhook-of-the-release";

    private static final List<String> READ_VERBS = List.of("get", "list", "watch");
    private static final List<String> ALL_VERBS =
            List.of("get", "list", "watch", "create", "update", "patch", "delete", "deletecollection");

    private ChartObjects() {}

    /**
     * Returns the objects in the order of their installation: policies guard a kind before anyone can use it.
     *
     * @param watchesNamespaces whether the operators select their namespaces by label
     */
    public static List<ObjectNode> of(List<PackagedChart> charts, boolean watchesNamespaces) {
        List<ObjectNode> objects = new ArrayList<>();
        objects.add(object("v1", "Namespace", "", ApplicationAccount.NAMESPACE));
        objects.add(object("v1", "ServiceAccount", ApplicationAccount.NAMESPACE, ApplicationAccount.NAME));
        for (String directory : List.of("files/policies/", "files/shared/", "files/crds/")) {
            charts.stream()
                    .flatMap(chart -> chart.objects(directory))
                    .distinct()
                    .map(ChartObjects::withInProcessConversion)
                    .forEach(objects::add);
        }
        objects.addAll(boundRole(
                "ClusterRole",
                "",
                Stream.concat(
                        charts.stream().flatMap(chart -> chart.rules("cluster", "watched")),
                        watchesNamespaces
                                ? Stream.of(rule("", "namespaces", List.of("list", "watch")))
                                : Stream.empty())));
        objects.addAll(boundRole(
                "Role",
                ApplicationAccount.NAMESPACE,
                Stream.concat(
                        charts.stream().flatMap(chart -> chart.rules("own")),
                        Stream.of(rule("coordination.k8s.io", "leases", List.of("get", "create", "update"))))));
        objects.add(aggregatedRole(charts, "view", READ_VERBS));
        objects.add(aggregatedRole(charts, "edit", ALL_VERBS));
        objects.add(aggregatedRole(charts, "admin", ALL_VERBS));
        return objects;
    }

    private static ObjectNode withInProcessConversion(ObjectNode object) {
        if (object.at("/spec/conversion/webhook/clientConfig") instanceof ObjectNode client
                && client.at("/service/name").asString("").equals(SERVICE_PLACEHOLDER)) {
            client.removeAll().put("url", HostedApplication.WEBHOOK_URL + WebhookPaths.CONVERT_PATH);
        }
        return object;
    }

    private static List<ObjectNode> boundRole(String kind, String namespace, Stream<JsonNode> rules) {
        ObjectNode role = object(RBAC_GROUP + "/v1", kind, namespace, ROLE_NAME);
        role.putArray("rules").addAll(rules.distinct().toList());
        ObjectNode binding = object(RBAC_GROUP + "/v1", kind + "Binding", namespace, ROLE_NAME);
        binding.putObject("roleRef")
                .put("apiGroup", RBAC_GROUP)
                .put("kind", kind)
                .put("name", ROLE_NAME);
        binding.putArray("subjects")
                .addObject()
                .put("kind", "ServiceAccount")
                .put("namespace", ApplicationAccount.NAMESPACE)
                .put("name", ApplicationAccount.NAME);
        return List.of(role, binding);
    }

    private static ObjectNode aggregatedRole(List<PackagedChart> charts, String target, List<String> verbs) {
        ObjectNode role = object(RBAC_GROUP + "/v1", "ClusterRole", "", ROLE_NAME + ":aggregate-to-" + target);
        Meta.of(role).label(RBAC_GROUP + "/aggregate-to-" + target, "true");
        role.putArray("rules")
                .addAll(charts.stream()
                        .flatMap(chart -> chart.objects("files/rbac/aggregated.yaml"))
                        .flatMap(roles -> PackagedChart.strings(roles.path(target)))
                        .distinct()
                        .map(ServedResources::parse)
                        .map(crd -> rule(crd.group(), crd.resource(), verbs))
                        .toList());
        return role;
    }

    private static JsonNode rule(String group, String resource, List<String> verbs) {
        ObjectNode rule = Json.object();
        rule.putArray("apiGroups").add(group);
        rule.putArray("resources").add(resource);
        verbs.forEach(rule.putArray("verbs")::add);
        return rule;
    }

    private static ObjectNode object(String apiVersion, String kind, String namespace, String name) {
        ObjectNode object = Json.object().put("apiVersion", apiVersion).put("kind", kind);
        ObjectNode metadata = object.putObject("metadata").put("name", name);
        if (!namespace.isEmpty()) {
            metadata.put("namespace", namespace);
        }
        return object;
    }
}
