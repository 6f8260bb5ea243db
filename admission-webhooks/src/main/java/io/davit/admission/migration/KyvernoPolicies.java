package io.davit.admission.migration;

import io.davit.admission.manifest.Manifest;
import io.davit.admission.migration.KindResolver.Target;
import io.davit.admission.verdict.PolicyObjects;
import io.davit.model.meta.Meta;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts Kyverno's ValidatingPolicies, and the {@code validate.cel} rules of its ClusterPolicies and Policies.
 *
 * @see <a href="https://kyverno.io/docs/policy-types/">Policy Types</a>
 */
final class KyvernoPolicies {

    private static final String AUTOGEN = "pod-policies.kyverno.io/autogen-controllers";
    private static final String WEBHOOK = "webhookConfiguration";
    private static final String CONDITIONS = "matchConditions";

    /** The default of a ValidatingPolicy, which omits ReplicationControllers. */
    private static final String CONTROLLERS = "cronjobs,daemonsets,deployments,jobs,replicasets,statefulsets";

    private KyvernoPolicies() {}

    static PolicyDraft ofRule(Manifest source, JsonNode rule, KindResolver kinds) {
        JsonNode spec = source.object().path("spec");
        JsonNode validate = rule.path("validate");
        JsonNode cel = validate.path("cel");
        requireCelRule(spec, rule);
        boolean alone = spec.path("rules").size() == 1;
        PolicyDraft draft = draft(source, alone ? "" : "-" + rule.path("name").asString(""));
        KyvernoMatch match = new KyvernoMatch(rule, kinds);
        match.addTo(draft);
        draft.conditions(Fields.list(spec.path(WEBHOOK), CONDITIONS));
        draft.conditions(Fields.list(rule, "celPreconditions"));
        draft.copy(cel, "paramKind", "variables", "auditAnnotations");
        draft.validations(
                Fields.list(cel, "expressions"), validate.path("message").asString(""));
        if (match.targets().stream().anyMatch(Target::isPod) && allowsAutogen(spec)) {
            podTemplates(
                    draft, controllers(Meta.of(source.object()).annotations().getOrDefault(AUTOGEN, "all")));
        }
        for (ObjectNode binding : bind(draft, spec, validate, match)) {
            if (cel.path("paramRef").deepCopy() instanceof ObjectNode reference) {
                reference.put(
                        "parameterNotFoundAction",
                        reference.path("parameterNotFoundAction").asString("Deny"));
                binding.set("paramRef", reference);
                draft.note("reads a " + cel.at("/paramKind/kind").asString("") + "; if that is missing,"
                        + " parameterNotFoundAction applies to all matching resources, whatever the conditions");
            }
        }
        if (Stream.of(spec, spec.path(WEBHOOK))
                .anyMatch(each -> each.path("failurePolicy").asString("").equals("Ignore"))) {
            draft.note("failurePolicy: Ignore concerns the webhook; set it in the chart of the webhook service");
        }
        return draft;
    }

    private static void requireCelRule(JsonNode spec, JsonNode rule) {
        Fields.allowOnly(
                rule,
                "",
                "name",
                "match",
                "exclude",
                "celPreconditions",
                "validate",
                "skipBackgroundRequests",
                "reportProperties");
        // Kyverno applies allowExistingViolations to patterns, not to CEL expressions.
        Fields.allowOnly(
                rule.path("validate"),
                "validate",
                "cel",
                "message",
                "failureAction",
                "failureActionOverrides",
                "allowExistingViolations");
        Fields.allowOnly(
                rule.at("/validate/cel"),
                "validate.cel",
                "expressions",
                "variables",
                "auditAnnotations",
                "paramKind",
                "paramRef",
                "generate");
        Fields.allowOnly(
                spec,
                "spec",
                "rules",
                "validationFailureAction",
                "validationFailureActionOverrides",
                "background",
                "admission",
                "applyRules",
                "emitWarning",
                "failurePolicy",
                WEBHOOK,
                "webhookTimeoutSeconds",
                "schemaValidation",
                "useServerSideApply",
                "generateExisting",
                "mutateExistingOnPolicyUpdate");
        Fields.allowOnly(spec.path(WEBHOOK), WEBHOOK, "failurePolicy", "timeoutSeconds", CONDITIONS);
        if (!Fields.isSet(rule.at("/validate/cel"))) {
            throw new NotConvertibleException("it has no validate.cel");
        }
        if (!spec.path("admission").asBoolean(true)) {
            throw new NotConvertibleException("with admission: false, it applies only to background scans");
        }
        if (spec.path("applyRules").asString("All").equals("One")
                && spec.path("rules").size() > 1) {
            throw new NotConvertibleException("with applyRules: One, it depends on the other rules");
        }
    }

    private static boolean allowsAutogen(JsonNode spec) {
        return spec.path("rules")
                .valueStream()
                .allMatch(each -> KyvernoMatch.allowsAutogen(each)
                        && !Fields.isSet(each.path("generate"))
                        && each.path("mutate").findValue("patchesJson6902") == null);
    }

    /** Converts a list of kinds into the value of {@link PolicyObjects#POD_TEMPLATES}; empty for none. */
    private static String controllers(String kinds) {
        return switch (kinds) {
            case "all" -> "true";
            case "none", "" -> "";
            default ->
                String.join(
                        ",",
                        Stream.of(kinds.split(",", -1))
                                .map(each -> each.strip().toLowerCase(Locale.ROOT) + "s")
                                .toList());
        };
    }

    private static void podTemplates(PolicyDraft draft, String controllers) {
        if (controllers.isEmpty()) {
            return;
        }
        draft.annotate(PolicyObjects.POD_TEMPLATES, controllers);
        if (draft.constraints().findValues("operations").stream()
                .flatMap(JsonNode::valueStream)
                .noneMatch(each -> Set.of("CREATE", "*").contains(each.asString("")))) {
            draft.note("does not apply to pod controllers, because it does not match the creation of pods");
        }
    }

    /** Adds a binding for the action, and one for each override. The first override that names a namespace wins. */
    private static List<ObjectNode> bind(PolicyDraft draft, JsonNode spec, JsonNode validate, KyvernoMatch match) {
        boolean warn = spec.path("emitWarning").asBoolean(false);
        List<JsonNode> overrides = Fields.isSet(validate.path("failureActionOverrides"))
                ? Fields.list(validate, "failureActionOverrides")
                : Fields.list(spec, "validationFailureActionOverrides");
        String action = validate.path("failureAction")
                .asString(spec.path("validationFailureAction").asString("Audit"));
        List<ObjectNode> bindings = new ArrayList<>(List.of(draft.bind(actions(action, warn))));
        List<String> overridden = new ArrayList<>();
        for (JsonNode each : overrides) {
            Fields.allowOnly(each, "an override of the failure action", "action", "namespaces");
            List<String> namespaces = Fields.strings(each, "namespaces").stream()
                    .filter(name -> !overridden.contains(name))
                    .toList();
            if (namespaces.stream().anyMatch(Cel::hasWildcard)
                    || !match.targets().stream().allMatch(Target::namespaced)) {
                throw new NotConvertibleException(
                        "the failure action can be overridden only for namespaced kinds, and without wildcards");
            }
            if (!namespaces.isEmpty()) {
                bindings.add(draft.bind(actions(each.path("action").asString(""), warn)));
                selectNamespaces(bindings.getLast(), "In", namespaces);
                overridden.addAll(namespaces);
            }
        }
        if (!overridden.isEmpty()) {
            selectNamespaces(bindings.getFirst(), "NotIn", overridden);
        }
        return bindings;
    }

    private static void selectNamespaces(ObjectNode binding, String operator, List<String> names) {
        names.forEach(binding.withArray("/matchResources/namespaceSelector/matchExpressions")
                .addObject()
                .put("key", "kubernetes.io/metadata.name")
                .put("operator", operator)
                .putArray("values")::add);
    }

    private static List<String> actions(String action, boolean warn) {
        return switch (action) {
            case "Enforce", "enforce" -> List.of("Deny");
            case "Audit", "audit" -> warn ? List.of("Audit", "Warn") : List.of("Audit");
            default ->
                throw new NotConvertibleException("the failure action must be Enforce or Audit, not '" + action + "'");
        };
    }

    /** Starts a policy, which is confined to the namespace of a namespaced original. */
    private static PolicyDraft draft(Manifest source, String suffix) {
        Meta meta = Meta.of(source.object());
        if (!source.kind().kind().equals("Policy") && !source.kind().kind().startsWith("Namespaced")) {
            return new PolicyDraft(meta.name() + suffix, source);
        }
        if (meta.namespace().isEmpty()) {
            throw new NotConvertibleException("it applies to its own namespace, so set metadata.namespace");
        }
        PolicyDraft draft = new PolicyDraft(meta.namespace() + "-" + meta.name() + suffix, source);
        draft.condition(
                "kyverno-namespace",
                Cel.in(Cel.NAMESPACE, List.of(meta.namespace())) + " && request.resource.resource != 'namespaces'");
        return draft;
    }

    static PolicyDraft ofValidatingPolicy(Manifest source) {
        JsonNode spec = source.object().path("spec");
        Fields.allowOnly(
                spec,
                "spec",
                "matchConstraints",
                CONDITIONS,
                "variables",
                "validations",
                "auditAnnotations",
                "failurePolicy",
                "validationActions",
                "autogen",
                "evaluation",
                WEBHOOK);
        Fields.allowOnly(spec.path("evaluation"), "spec.evaluation", "mode", "admission", "background");
        Fields.allowOnly(spec.path("autogen"), "spec.autogen", "podControllers", "validatingAdmissionPolicy");
        Fields.allowOnly(spec.path(WEBHOOK), WEBHOOK, "timeoutSeconds");
        if (!spec.at("/evaluation/mode").asString("Kubernetes").equals("Kubernetes")
                || !spec.at("/evaluation/admission/enabled").asBoolean(true)) {
            throw new NotConvertibleException("with this spec.evaluation, it does not apply to admission requests");
        }
        PolicyDraft draft = draft(source, "");
        draft.copy(spec, "failurePolicy", "matchConstraints", "variables", "auditAnnotations");
        draft.conditions(Fields.list(spec, CONDITIONS));
        draft.validations(Fields.list(spec, "validations"), "");
        if (matchesOnlyPods(spec.path("matchConstraints"))) {
            JsonNode named = spec.at("/autogen/podControllers");
            podTemplates(
                    draft,
                    named.hasNonNull("controllers")
                            ? String.join(",", Fields.strings(named, "controllers"))
                            : CONTROLLERS);
        }
        List<String> actions = Fields.strings(spec, "validationActions");
        // Kubernetes does not allow Warn together with Deny.
        draft.bind(
                actions.isEmpty()
                        ? List.of("Deny")
                        : actions.stream()
                                .filter(each -> !each.equals("Warn") || !actions.contains("Deny"))
                                .toList());
        return draft;
    }

    private static boolean matchesOnlyPods(JsonNode constraints) {
        JsonNode rule = constraints.at("/resourceRules/0");
        List<String> resources = Fields.strings(rule, "resources");
        return constraints.path("resourceRules").size() == 1
                && constraints.path("objectSelector").valueStream().noneMatch(Fields::isSet)
                && !Fields.isSet(constraints.path("excludeResourceRules"))
                && !Fields.isSet(rule.path("resourceNames"))
                && Fields.strings(rule, "apiGroups").equals(List.of(""))
                && Fields.strings(rule, "apiVersions").equals(List.of("v1"))
                && resources.contains("pods")
                && Set.of("pods", "pods/ephemeralcontainers").containsAll(resources);
    }
}
