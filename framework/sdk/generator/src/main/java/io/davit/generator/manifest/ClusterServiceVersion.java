package io.davit.generator.manifest;

import static io.davit.generator.manifest.RenderedObjects.kind;
import static io.davit.generator.manifest.RenderedObjects.name;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.generator.template.ChartRenderer;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Builds a ClusterServiceVersion from a chart's Deployments, RBAC objects and CRDs.
 *
 * @see <a href="https://olm.operatorframework.io/docs/concepts/crds/clusterserviceversion/">ClusterServiceVersion</a>
 */
final class ClusterServiceVersion {

    /** Where OLM mounts the serving certificate. */
    private static final String CERTIFICATE_DIRECTORY = "/tmp/k8s-webhook-server/serving-certs";

    /** OLM and the operator write these to start a pod, so they must stay writable while no pod runs. */
    private static final Set<String> STARTUP_CRITICAL_RESOURCES = Set.of(
            "/pods",
            "/secrets",
            "/services",
            "/serviceaccounts",
            "apps/deployments",
            "apps/replicasets",
            "discovery.k8s.io/endpointslices");

    private final ObjectNode tree = JsonNodeFactory.instance.objectNode();
    private final ObjectNode spec;
    private final ObjectNode installSpec;
    private final List<ObjectNode> objects;
    private final Set<JsonNode> embeddedObjects = Collections.newSetFromMap(new IdentityHashMap<>());

    ClusterServiceVersion(ChartRenderer chart, List<ObjectNode> objects) {
        this.objects = objects;
        String name = chart.metadata("name");
        // The version is part of an object name.
        String version = chart.metadata("version").toLowerCase(Locale.ROOT);
        tree.put("apiVersion", "operators.coreos.com/v1alpha1").put("kind", "ClusterServiceVersion");
        tree.putObject("metadata")
                .put("name", name + ".v" + version)
                .putObject("annotations")
                .put("capabilities", "Basic Install");
        spec = tree.putObject("spec")
                .put("displayName", name)
                .put("description", chart.metadata("description").isEmpty() ? name : chart.metadata("description"))
                .put("version", version)
                .put("minKubeVersion", chart.kubeVersion());
        spec.putObject("provider").put("name", name);
        for (String mode : List.of("OwnNamespace", "SingleNamespace", "MultiNamespace", "AllNamespaces")) {
            spec.withArrayProperty("installModes").addObject().put("type", mode).put("supported", true);
        }
        objectsOfKind(RenderedObjects.CRD_KIND).forEach(this::addCrd);
        installSpec = spec.putObject("install").put("strategy", "deployment").putObject("spec");
        objectsOfKind("Deployment").forEach(this::addDeployment);
        objectsOfKind("RoleBinding").forEach(binding -> addPermissions("permissions", binding));
        objectsOfKind("ClusterRoleBinding").forEach(binding -> addPermissions("clusterPermissions", binding));
    }

    ObjectNode tree() {
        return tree;
    }

    /** Returns whether OLM creates this object from the ClusterServiceVersion. */
    boolean contains(JsonNode object) {
        return embeddedObjects.contains(object);
    }

    void allowUpgradesFrom(String range) {
        tree.withObject("/metadata/annotations").put("olm.skipRange", range.toLowerCase(Locale.ROOT));
    }

    void addExamples(Map<String, String> files) {
        tree.withObject("/metadata/annotations")
                .put("alm-examples", BundleExamples.render(spec.at("/customresourcedefinitions/owned"), files));
    }

    private List<ObjectNode> objectsOfKind(String kind) {
        return objects.stream().filter(object -> kind(object).equals(kind)).toList();
    }

    private void addCrd(ObjectNode crd) {
        String kind = crd.at("/spec/names/kind").asText();
        for (JsonNode version : crd.at("/spec/versions")) {
            if (version.path("served").asBoolean()) {
                spec.withObjectProperty("customresourcedefinitions")
                        .withArrayProperty("owned")
                        .addObject()
                        .put("name", name(crd))
                        .put("version", version.path("name").asText())
                        .put("kind", kind)
                        .put("displayName", kind)
                        .put(
                                "description",
                                version.at("/schema/openAPIV3Schema/description")
                                        .asText(kind));
            }
        }
        if (crd.at("/spec/scope").asText().equals("Cluster")) {
            restrictToAllNamespacesMode();
        }
    }

    /** Several installations would compete for cluster-scoped resources, or for a CRD's conversion webhook. */
    private void restrictToAllNamespacesMode() {
        spec.get("installModes")
                .forEach(mode -> ((ObjectNode) mode)
                        .put("supported", mode.get("type").asText().equals("AllNamespaces")));
    }

    private void addDeployment(ObjectNode deployment) {
        embeddedObjects.add(deployment);
        ObjectNode entry =
                installSpec.withArrayProperty("deployments").addObject().put("name", name(deployment));
        entry.set("label", deployment.withObject("/metadata/labels"));
        entry.set("spec", deployment.get("spec"));
        for (JsonNode container : deployment.at("/spec/template/spec/containers")) {
            for (JsonNode variable : container.path("env")) {
                if (variable.path("name").asText().equals("DAVIT_OPERATOR_NAMESPACES")) {
                    ((ObjectNode) variable)
                            .retain("name")
                            .putObject("valueFrom")
                            .putObject("fieldRef")
                            .put("fieldPath", "metadata.annotations['olm.targetNamespaces']");
                }
            }
        }
    }

    /** OLM grants {@code permissions} in the operator's namespace and in each target namespace. */
    private void addPermissions(String field, ObjectNode binding) {
        JsonNode subjects = binding.path("subjects");
        String account = subjects.at("/0/name").asText();
        List<ObjectNode> accounts = objectsOfKind("ServiceAccount").stream()
                .filter(each -> name(each).equals(account))
                .toList();
        if (subjects.size() != 1 || !kind(subjects.get(0)).equals("ServiceAccount") || accounts.isEmpty()) {
            return;
        }
        for (ObjectNode role : objectsOfKind(kind(binding.path("roleRef")))) {
            if (name(role).equals(binding.at("/roleRef/name").asText())
                    && role.at("/metadata/namespace").equals(binding.at("/metadata/namespace"))) {
                getOrCreateRules(field, account)
                        .addAll(role.path("rules").valueStream().toList());
                embeddedObjects.addAll(List.of(binding, role));
                // OLM creates the account, and rejects a bundle that also has it.
                embeddedObjects.addAll(accounts);
            }
        }
    }

    private ArrayNode getOrCreateRules(String field, String account) {
        ArrayNode all = installSpec.withArrayProperty(field);
        return all.valueStream()
                .filter(each -> each.get("serviceAccountName").asText().equals(account))
                .findFirst()
                .orElseGet(() -> all.addObject().put("serviceAccountName", account))
                .withArrayProperty("rules");
    }

    /**
     * Has OLM register the webhooks instead of the operator.
     *
     * @param convertedCrdNames the names of the CRDs that have a conversion webhook
     */
    void addWebhooks(JsonNode admissionWebhooks, JsonNode convertedCrdNames) {
        JsonNode deployment = installSpec
                .path("deployments")
                .valueStream()
                .filter(each -> each.findValuesAsText("name").contains("DAVIT_WEBHOOK_PORT"))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no Deployment sets DAVIT_WEBHOOK_PORT"));
        ArrayNode variables = deployment.at("/spec/template/spec/containers/0").withArrayProperty("env");
        if (variables.findValuesAsText("name").contains("DAVIT_WEBHOOK_CERTIFICATES")) {
            throw new IllegalArgumentException("OLM issues the webhook certificate; disable webhooks.certManager");
        }
        variables.removeIf(each -> Set.of("DAVIT_WEBHOOK_NAME", "DAVIT_WEBHOOK_SERVICE", "DAVIT_WEBHOOK_CONVERSIONS")
                .contains(each.path("name").asText()));
        variables.addObject().put("name", "DAVIT_WEBHOOK_REGISTER").put("value", "false");
        variables.addObject().put("name", "DAVIT_WEBHOOK_CERTIFICATES").put("value", CERTIFICATE_DIRECTORY);
        for (JsonNode entry : admissionWebhooks) {
            JsonNode webhook = entry.get("webhook");
            rejectWebhookBlockingStartup(webhook);
            ObjectNode definition = addWebhook(
                    deployment,
                    entry.get("mutates").asBoolean() ? "MutatingAdmissionWebhook" : "ValidatingAdmissionWebhook",
                    webhook.get("name").asText(),
                    entry.get("path").asText());
            definition.setAll(webhook.<ObjectNode>deepCopy()
                    .retain("rules", "failurePolicy", "matchPolicy", "objectSelector", "timeoutSeconds"));
        }
        if (!convertedCrdNames.isEmpty()) {
            addWebhook(
                            deployment,
                            "ConversionWebhook",
                            "convert." + convertedCrdNames.get(0).asText(),
                            "/convert")
                    .set("conversionCRDs", convertedCrdNames);
            restrictToAllNamespacesMode();
        }
    }

    private ObjectNode addWebhook(JsonNode deployment, String type, String name, String path) {
        ObjectNode definition = spec.withArrayProperty("webhookdefinitions")
                .addObject()
                .put("type", type)
                // OLM requires unique names, and a webhook can both mutate and validate.
                .put("generateName", type.startsWith("Mutating") ? "defaults." + name : name)
                .put("deploymentName", deployment.get("name").asText())
                .put("containerPort", 443)
                .put("webhookPath", path)
                .put("sideEffects", "None");
        deployment.findParents("containerPort").stream()
                .filter(port -> port.path("name").asText().equals("webhook"))
                .forEach(port -> definition.set("targetPort", port.get("containerPort")));
        definition.putArray("admissionReviewVersions").add("v1");
        return definition;
    }

    private static void rejectWebhookBlockingStartup(JsonNode webhook) {
        JsonNode rule = webhook.at("/rules/0");
        String resource = rule.at("/resources/0").asText();
        if (webhook.path("failurePolicy").asText().equals("Fail")
                && STARTUP_CRITICAL_RESOURCES.contains(rule.at("/apiGroups/0").asText() + "/" + resource)) {
            throw new IllegalArgumentException(
                    ("the webhook %s rejects all %s while it is down, and OLM cannot exempt the operator's own namespace, so the operator"
                                    + " could not start; use the failure policy Ignore")
                            .formatted(webhook.get("name").asText(), resource));
        }
    }
}
