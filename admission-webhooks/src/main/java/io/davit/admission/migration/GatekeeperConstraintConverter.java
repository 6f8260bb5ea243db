package io.davit.admission.migration;

import io.davit.admission.builtin.AdmissionTarget;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.migration.KindResolver.Target;
import io.davit.admission.verdict.PolicyObjects;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.schema.Defaulter;
import io.davit.schema.Schema;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts a Gatekeeper constraint with the CEL code of its template. The constraint's parameters become a variable, so
 * the policy needs no other object.
 *
 * @see <a href="https://open-policy-agent.github.io/gatekeeper/website/docs/howto">How to use Gatekeeper</a>
 */
final class GatekeeperConstraintConverter {

    private static final Set<String> ADMISSION_ENFORCEMENT_POINTS =
            Set.of("validation.gatekeeper.sh", "vap.k8s.io", "*");

    /** The subresources that Gatekeeper's webhook receives. A constraint matches them by the kind of their objects. */
    private static final Set<String> REVIEWED_SUBRESOURCES = Set.of(
            "deployments/scale",
            "nodes/proxy",
            "pods/attach",
            "pods/binding",
            "pods/ephemeralcontainers",
            "pods/eviction",
            "pods/exec",
            "pods/portforward",
            "pods/proxy",
            "pods/resize",
            "replicasets/scale",
            "replicationcontrollers/scale",
            "services/proxy",
            "services/status",
            "statefulsets/scale");

    private GatekeeperConstraintConverter() {}

    static PolicyDraft convert(Manifest constraint, Manifest template, KindResolver kinds) {
        JsonNode target = template.object().at("/spec/targets/0");
        JsonNode source = requireCelSource(template);
        JsonNode spec = constraint.object().path("spec");
        Fields.rejectUnknownFields(
                source,
                "source",
                "validations",
                "variables",
                "matchConditions",
                "matchCondition",
                "failurePolicy",
                "generateVAP");
        Fields.rejectUnknownFields(
                spec, "spec", "match", "parameters", "enforcementAction", "scopedEnforcementActions");
        PolicyDraft draft = new PolicyDraft(
                PolicyObjects.VALIDATING_KIND,
                constraint.kind().kind() + "-" + Meta.of(constraint.object()).name(),
                constraint);
        draft.copyToSpec(source, "failurePolicy");
        List<String> operations = Fields.strings(target, "operations");
        translateMatch(
                draft, spec.path("match"), operations.isEmpty() ? List.of("CREATE", "UPDATE") : operations, kinds);
        draft.addMatchConditions(Fields.list(source, "matchConditions"));
        draft.addMatchConditions(Fields.list(source, "matchCondition"));
        ArrayNode variables = draft.spec().putArray("variables");
        variables.addObject().put("name", "anyObject").put("expression", "object != null ? object : oldObject");
        variables
                .addObject()
                .put("name", "params")
                .put(
                        "expression",
                        CelValue.constant(parametersWithDefaults(spec, template))
                                .dynExpr());
        variables.addAll(Fields.list(source, "variables"));
        draft.setValidations(Fields.list(source, "validations"), "");
        draft.addBinding(translateActions(spec));
        draft.setScanned(isAudited(spec));
        return draft;
    }

    private static JsonNode requireCelSource(Manifest template) {
        if (template.object().at("/spec/targets").size() != 1) {
            throw new NotConvertibleException(template.title() + " must have one target");
        }
        return Fields.list(template.object().at("/spec/targets/0"), "code").stream()
                .filter(each -> each.path("engine").asString("").equals("K8sNativeValidation"))
                .map(each -> each.path("source"))
                .findFirst()
                .orElseThrow(() -> new NotConvertibleException(
                        template.title() + " has only Rego, and no K8sNativeValidation code"));
    }

    /** Returns the parameters with the defaults of the template's schema. */
    private static JsonNode parametersWithDefaults(JsonNode spec, Manifest template) {
        ObjectNode copy = spec instanceof ObjectNode object ? object.deepCopy() : Json.object();
        if (template.object().at("/spec/crd/spec/validation/openAPIV3Schema") instanceof ObjectNode parameters) {
            ObjectNode schema = Json.object().put("type", "object");
            schema.putObject("properties").set("parameters", parameters);
            Defaulter.apply(copy, Schema.read(schema));
        }
        return copy.path("parameters");
    }

    private static void translateMatch(PolicyDraft draft, JsonNode match, List<String> operations, KindResolver kinds) {
        Fields.rejectUnknownFields(
                match,
                "spec.match",
                "kinds",
                "scope",
                "namespaces",
                "excludedNamespaces",
                "labelSelector",
                "namespaceSelector",
                "name",
                "source");
        if (!Set.of("All", "Original").contains(match.path("source").asString("All"))) {
            throw new NotConvertibleException("spec.match.source selects the objects of ExpansionTemplates");
        }
        List<Target> targets = resolveTargets(match, operations, kinds);
        targets.forEach(each ->
                draft.addResourceRule(each, each.subresource().isEmpty() ? operations : operationsOfSubresource(each)));
        if (!targets.stream().allMatch(Target::isExact)) {
            draft.addMatchCondition(
                    "gatekeeper-kinds",
                    Cel.any(targets.stream().map(Target::matchExpr).toList()));
        }

        if (match.hasNonNull("scope")) {
            draft.matchConstraints()
                    .path("resourceRules")
                    .forEach(rule -> ((ObjectNode) rule).set("scope", match.get("scope")));
        }
        if (Fields.isSet(match.path("labelSelector"))) {
            draft.matchConstraints().set("objectSelector", match.get("labelSelector"));
        }
        if (Fields.isSet(match.path("namespaceSelector"))) {
            draft.matchConstraints().set("namespaceSelector", match.get("namespaceSelector"));
        }
        // Namespace lists do not restrict other cluster-scoped objects.
        String clusterScoped =
                targets.stream().allMatch(Target::namespaced) ? Cel.FALSE : Cel.NAMESPACE_EXPR + " == ''";
        List<String> included = Fields.strings(match, "namespaces");
        List<String> excluded = Fields.strings(match, "excludedNamespaces");
        if (!included.isEmpty()) {
            draft.addMatchCondition(
                    "gatekeeper-namespaces",
                    Cel.any(List.of(clusterScoped, Wildcards.matchesAnyExpr(Cel.NAMESPACE_EXPR, included))));
        }
        if (!excluded.isEmpty()) {
            draft.addMatchCondition(
                    "gatekeeper-excluded-namespaces",
                    Cel.any(List.of(clusterScoped, Cel.not(Wildcards.matchesAnyExpr(Cel.NAMESPACE_EXPR, excluded)))));
        }
        String name = match.path("name").asString("");
        if (!name.isEmpty()) {
            draft.addMatchCondition(
                    "gatekeeper-name",
                    Cel.any(List.of(
                            Wildcards.matchesAnyExpr(Cel.METADATA_EXPR + ".?name.orValue('')", List.of(name)),
                            name.endsWith("*")
                                    ? Wildcards.matchesAnyExpr(
                                            Cel.METADATA_EXPR + ".?generateName.orValue('')", List.of(name))
                                    : Cel.FALSE)));
        }
    }

    private static List<Target> resolveTargets(JsonNode match, List<String> operations, KindResolver kinds) {
        List<JsonNode> entries = Fields.list(match, "kinds");
        List<Target> targets = new ArrayList<>();
        for (JsonNode entry : entries.isEmpty() ? List.<JsonNode>of(Json.object()) : entries) {
            Fields.rejectUnknownFields(entry, "spec.match.kinds", "apiGroups", "kinds");
            for (String kind : orWildcard(Fields.strings(entry, "kinds"))) {
                List<String> groups = orWildcard(Fields.strings(entry, "apiGroups"));
                List<Target> found = groups.stream()
                        .flatMap(group -> Stream.concat(
                                kinds.resolve(group, KindResolver.WILDCARD, kind, "").stream(),
                                resolveSubresources(group, kind, operations)))
                        .toList();
                if (found.isEmpty()) {
                    throw new NotConvertibleException(
                            "the kind " + kind + " is not a resource of the groups " + entry.path("apiGroups"));
                }
                targets.addAll(found);
            }
        }
        // The target for pods includes their ephemeral containers.
        boolean hasPods = targets.stream().anyMatch(Target::isPod);
        targets.removeIf(each -> hasPods && each.subresource().equals("ephemeralcontainers"));
        return targets;
    }

    private static Stream<Target> resolveSubresources(String group, String kind, List<String> operations) {
        return AdmissionTarget.builtIn().stream()
                .filter(each -> REVIEWED_SUBRESOURCES.contains(each.name())
                        && List.of(KindResolver.WILDCARD, each.kind().group()).contains(group)
                        && List.of(KindResolver.WILDCARD, each.kind().kind()).contains(kind)
                        && (operations.contains(KindResolver.WILDCARD)
                                || !Collections.disjoint(operations, each.operations())))
                .map(each -> new Target(
                        each.resource().group(),
                        KindResolver.WILDCARD,
                        each.resource().resource(),
                        each.subresource(),
                        KindResolver.WILDCARD,
                        each.namespaced()));
    }

    private static List<String> operationsOfSubresource(Target target) {
        return AdmissionTarget.builtIn().stream()
                .filter(each -> each.name().equals(target.resource() + "/" + target.subresource()))
                .flatMap(each -> each.operations().stream())
                .distinct()
                .sorted()
                .toList();
    }

    private static boolean isAudited(JsonNode spec) {
        return !spec.path("enforcementAction").asString("").equals("scoped")
                || Fields.list(spec, "scopedEnforcementActions").stream()
                        .flatMap(each -> Fields.list(each, "enforcementPoints").stream())
                        .anyMatch(point -> Set.of("audit.gatekeeper.sh", "*")
                                .contains(point.path("name").asString("")));
    }

    private static List<String> orWildcard(List<String> values) {
        return values.isEmpty() ? List.of(KindResolver.WILDCARD) : values;
    }

    private static List<String> translateActions(JsonNode spec) {
        String action = spec.path("enforcementAction").asString("deny");
        List<String> actions = !action.equals("scoped")
                ? List.of(action)
                : Fields.list(spec, "scopedEnforcementActions").stream()
                        .filter(each -> Fields.list(each, "enforcementPoints").stream()
                                .anyMatch(point -> ADMISSION_ENFORCEMENT_POINTS.contains(
                                        point.path("name").asString(""))))
                        .map(each -> each.path("action").asString(""))
                        .distinct()
                        .toList();
        if (actions.isEmpty()) {
            throw new NotConvertibleException("none of its enforcement points handles admission requests");
        }
        // Kubernetes does not allow Warn together with Deny.
        return actions.stream()
                .filter(each -> !each.equals("warn") || !actions.contains("deny"))
                .map(each -> switch (each) {
                    case "deny" -> "Deny";
                    case "warn" -> "Warn";
                    case "dryrun" -> "Audit";
                    default ->
                        throw new NotConvertibleException(
                                "the enforcement action must be deny, warn or dryrun, not '" + each + "'");
                })
                .toList();
    }
}
