package io.davit.admission.migration;

import io.davit.admission.manifest.Manifest;
import io.davit.admission.migration.KindResolver.Target;
import io.davit.admission.verdict.PolicyObjects;
import io.davit.model.meta.Meta;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts Kyverno's ValidatingPolicies and MutatingPolicies, and the rules of its ClusterPolicies and Policies.
 *
 * <p>Rules are translated to standard CEL, so that there is no second engine to maintain. A construct whose behavior
 * cannot be reproduced is rejected.
 *
 * @see <a href="https://kyverno.io/docs/policy-types/">Policy Types</a>
 */
final class KyvernoPolicyConverter {

    private static final String AUTOGEN_ANNOTATION = "pod-policies.kyverno.io/autogen-controllers";
    private static final String WEBHOOK_CONFIGURATION_FIELD = "webhookConfiguration";
    private static final String MUTATE_FIELD = "mutate";
    private static final String POD_SECURITY_FIELD = "podSecurity";
    private static final String CEL_FIELD = "cel";
    private static final String PRECONDITIONS_FIELD = "preconditions";
    private static final String MATCH_CONDITIONS_FIELD = "matchConditions";

    /** The default of a ValidatingPolicy, which omits ReplicationControllers. */
    private static final String DEFAULT_AUTOGEN_CONTROLLERS =
            "cronjobs,daemonsets,deployments,jobs,replicasets,statefulsets";

    private KyvernoPolicyConverter() {}

    static PolicyDraft convertRule(Manifest source, JsonNode rule, KindResolver kinds, String trustedRoot) {
        JsonNode spec = source.object().path("spec");
        String type = ruleType(rule);
        JsonNode validate = type.equals(VerifyImagesRuleTranslator.VERIFY_IMAGES_FIELD)
                ? rule.path(type).path(0)
                : rule.path("validate");
        requireAdmissionPolicy(spec);
        PolicyDraft draft = newDraft(source, type.equals(MUTATE_FIELD), nameSuffix(spec, rule));
        draft.setScanned(spec.path("background").asBoolean(true));
        KyvernoMatch match = new KyvernoMatch(rule, kinds);
        List<String> operations = match.addRulesAndConditionsTo(
                draft,
                operation -> Condition.canMatchOperation(rule.path(PRECONDITIONS_FIELD), operation)
                        && (!operation.equals(VariableScope.DELETE_OPERATION)
                                || type.equals(CEL_FIELD)
                                || ValidateRuleTranslator.checksDeletions(validate)));
        draft.addMatchConditions(Fields.list(spec.path(WEBHOOK_CONFIGURATION_FIELD), MATCH_CONDITIONS_FIELD));
        if (match.targets().stream().anyMatch(Target::isPod) && allowsAutogen(spec)) {
            enablePodTemplates(
                    draft,
                    rule,
                    toPodTemplatesAnnotation(
                            Meta.of(source.object()).annotations().getOrDefault(AUTOGEN_ANNOTATION, "all")));
        }
        boolean ignoresErrors = spec.path(WEBHOOK_CONFIGURATION_FIELD)
                .path("failurePolicy")
                .asString(spec.path("failurePolicy").asString(""))
                .equals("Ignore");
        if (ignoresErrors && type.equals(CEL_FIELD)) {
            draft.addNote(
                    "Kyverno ignores only an outage for this rule, whereas failurePolicy: Ignore would also ignore"
                            + " errors in its expressions; add that field to admit writes during an outage");
        } else if (ignoresErrors) {
            draft.spec().put("failurePolicy", "Ignore");
        }
        validate.at("/cel/variables")
                .forEach(each -> draft.variables().reserveName(each.path("name").asString("")));
        VariableScope scope = KyvernoContextTranslator.addToScope(
                new VariableScope(draft, kinds, match.targets(), operations, Map.of(), 0), rule);
        List<ObjectNode> bindings =
                draft.isMutating() ? List.of(draft.addBinding(List.of())) : addBindings(draft, spec, validate, match);
        Condition preconditions = Condition.of(rule.path(PRECONDITIONS_FIELD), scope);
        if (!ValidateRuleTranslator.VALIDATION_TYPES.contains(type) && !type.equals(MUTATE_FIELD)) {
            draft.addMatchCondition(PRECONDITIONS_FIELD, preconditions.toExprFailingIfInvalid());
        }
        switch (type) {
            case MUTATE_FIELD -> MutateRuleTranslator.translate(rule.path(type), preconditions, scope);
            case CEL_FIELD -> copyCel(rule, draft, bindings);
            case VerifyImagesRuleTranslator.VERIFY_IMAGES_FIELD ->
                new VerifyImagesRuleTranslator(scope, trustedRoot).translate(Fields.list(rule, type));
            case POD_SECURITY_FIELD -> PodSecurityRuleTranslator.translate(validate.path(type), draft);
            default -> ValidateRuleTranslator.translate(rule, preconditions, scope, ignoresErrors);
        }
        if (type.equals(POD_SECURITY_FIELD) || ValidateRuleTranslator.VALIDATION_TYPES.contains(type)) {
            draft.annotate(PolicyObjects.ALLOW_EXISTING_VIOLATIONS_ANNOTATION, existingViolationsMode(rule, scope));
        }
        return draft;
    }

    /** Kyverno admits an update if creating the old object would fail too, with whatever message. */
    private static String existingViolationsMode(JsonNode rule, VariableScope scope) {
        JsonNode validate = rule.path("validate");
        if (!validate.path("allowExistingViolations").asBoolean(true)
                || !scope.operations().contains("CREATE")
                || !Condition.canMatchOperation(validate.at("/deny/conditions"), "CREATE")) {
            return "false";
        }
        if (rule.toString().contains("oldObject")) {
            throw new NotConvertibleException(
                    "it reads request.oldObject, so existing violations cannot be recognized; match only UPDATE, or set allowExistingViolations: false");
        }
        return !validate.has(POD_SECURITY_FIELD)
                        && scope.draft().spec().at("/validations/0").has("messageExpression")
                ? "any"
                : "true";
    }

    /** Returns the field that says what a rule does. */
    private static String ruleType(JsonNode rule) {
        if (Fields.isSet(rule.path("generate"))) {
            throw new NotConvertibleException("generate is not supported; write an operator instead");
        }
        String action = Stream.of(MUTATE_FIELD, VerifyImagesRuleTranslator.VERIFY_IMAGES_FIELD)
                .filter(each -> Fields.isSet(rule.path(each)))
                .findFirst()
                .orElse("validate");
        Fields.rejectUnknownFields(
                rule,
                "",
                "name",
                "match",
                "exclude",
                "context",
                PRECONDITIONS_FIELD,
                "celPreconditions",
                action,
                "skipBackgroundRequests",
                "reportProperties");
        String type = action;
        if (action.equals("validate")) {
            List<String> types = Stream.concat(
                            ValidateRuleTranslator.VALIDATION_TYPES.stream(), Stream.of(CEL_FIELD, POD_SECURITY_FIELD))
                    .toList();
            Fields.rejectUnknownFields(
                    rule.path(action),
                    action,
                    Stream.concat(
                                    types.stream(),
                                    Stream.of(
                                            "message",
                                            "failureAction",
                                            "failureActionOverrides",
                                            "allowExistingViolations"))
                            .toArray(String[]::new));
            type = Fields.requireOneOf(rule.path(action), types);
        }
        if (!type.equals(CEL_FIELD) && Fields.isSet(rule.path("celPreconditions"))) {
            throw new NotConvertibleException("celPreconditions is only for validate.cel");
        }
        return type;
    }

    /** Mutating policies run in the order of their names, so those of one original are numbered. */
    private static String nameSuffix(JsonNode spec, JsonNode rule) {
        List<JsonNode> rules = Fields.list(spec, "rules");
        if (rules.size() == 1) {
            return "";
        }
        return (Fields.isSet(rule.path(MUTATE_FIELD))
                        ? String.format(Locale.ROOT, rules.size() < 100 ? "-%02d-" : "-%04d-", rules.indexOf(rule) + 1)
                        : "-")
                + rule.path("name").asString("");
    }

    /** Kyverno does not apply {@code allowExistingViolations} to CEL expressions. */
    private static void copyCel(JsonNode rule, PolicyDraft draft, List<ObjectNode> bindings) {
        JsonNode cel = rule.at("/validate/cel");
        Fields.rejectUnknownFields(
                cel,
                "validate.cel",
                "expressions",
                "variables",
                "auditAnnotations",
                "paramKind",
                "paramRef",
                "generate");
        draft.addMatchConditions(Fields.list(rule, "celPreconditions"));
        draft.copyToSpec(cel, "paramKind", "variables", "auditAnnotations");
        draft.setValidations(
                Fields.list(cel, "expressions"), rule.at("/validate/message").asString(""));
        if (cel.path("paramRef").deepCopy() instanceof ObjectNode reference) {
            reference.put(
                    "parameterNotFoundAction",
                    reference.path("parameterNotFoundAction").asString("Deny"));
            bindings.forEach(binding -> binding.set("paramRef", reference));
            draft.addNote("reads a " + cel.at("/paramKind/kind").asString("") + "; if that is missing,"
                    + " parameterNotFoundAction applies to all matching resources, whatever the conditions");
        }
    }

    private static void requireAdmissionPolicy(JsonNode spec) {
        Fields.rejectUnknownFields(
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
                WEBHOOK_CONFIGURATION_FIELD,
                "webhookTimeoutSeconds",
                "schemaValidation",
                "useServerSideApply",
                "generateExisting",
                "mutateExistingOnPolicyUpdate");
        Fields.rejectUnknownFields(
                spec.path(WEBHOOK_CONFIGURATION_FIELD),
                WEBHOOK_CONFIGURATION_FIELD,
                "failurePolicy",
                "timeoutSeconds",
                MATCH_CONDITIONS_FIELD);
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

    /** Converts a list of kinds into the value of {@link PolicyObjects#POD_TEMPLATES_ANNOTATION}; empty for none. */
    private static String toPodTemplatesAnnotation(String kinds) {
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

    private static void enablePodTemplates(PolicyDraft draft, JsonNode original, String controllers) {
        if (controllers.isEmpty()) {
            return;
        }
        draft.annotate(PolicyObjects.POD_TEMPLATES_ANNOTATION, controllers);
        List<String> operations = draft.matchConstraints().findValues("operations").stream()
                .flatMap(JsonNode::valueStream)
                .map(each -> each.asString(""))
                .toList();
        String text = original.toString();
        if (!(operations.contains("CREATE") || operations.contains("*"))
                || (operations.contains(VariableScope.DELETE_OPERATION)
                        && text.contains(VariableScope.DELETE_OPERATION))
                || text.contains("oldObject")) {
            throw new NotConvertibleException(
                    "autogen applies it to updates or deletions of pod controllers, but Davit checks a template as a new pod; turn autogen off, and write a rule for the controllers");
        }
    }

    /** Adds a binding for the action, and one for each override. The first override that names a namespace wins. */
    private static List<ObjectNode> addBindings(
            PolicyDraft draft, JsonNode spec, JsonNode validate, KyvernoMatch match) {
        boolean warn = spec.path("emitWarning").asBoolean(false);
        List<JsonNode> overrides = Fields.isSet(validate.path("failureActionOverrides"))
                ? Fields.list(validate, "failureActionOverrides")
                : Fields.list(spec, "validationFailureActionOverrides");
        String action = validate.path("failureAction")
                .asString(spec.path("validationFailureAction").asString("Audit"));
        List<ObjectNode> bindings = new ArrayList<>(List.of(draft.addBinding(translateActions(action, warn))));
        List<String> overridden = new ArrayList<>();
        for (JsonNode each : overrides) {
            Fields.rejectUnknownFields(each, "an override of the failure action", "action", "namespaces");
            List<String> namespaces = Fields.strings(each, "namespaces").stream()
                    .filter(name -> !overridden.contains(name))
                    .toList();
            if (namespaces.stream().anyMatch(Wildcards::containsWildcard)
                    || !match.targets().stream().allMatch(Target::namespaced)) {
                throw new NotConvertibleException(
                        "the failure action can be overridden only for namespaced kinds, and without wildcards");
            }
            if (!namespaces.isEmpty()) {
                bindings.add(
                        draft.addBinding(translateActions(each.path("action").asString(""), warn)));
                addNamespaceSelector(bindings.getLast(), "In", namespaces);
                overridden.addAll(namespaces);
            }
        }
        if (!overridden.isEmpty()) {
            addNamespaceSelector(bindings.getFirst(), "NotIn", overridden);
        }
        return bindings;
    }

    private static void addNamespaceSelector(ObjectNode binding, String operator, List<String> names) {
        names.forEach(binding.withArray("/matchResources/namespaceSelector/matchExpressions")
                .addObject()
                .put("key", "kubernetes.io/metadata.name")
                .put("operator", operator)
                .putArray("values")::add);
    }

    private static List<String> translateActions(String action, boolean warn) {
        return switch (action) {
            case "Enforce", "enforce" -> List.of("Deny");
            case "Audit", "audit" -> warn ? List.of("Audit", "Warn") : List.of("Audit");
            default ->
                throw new NotConvertibleException("the failure action must be Enforce or Audit, not '" + action + "'");
        };
    }

    /** Starts a policy, which is confined to the namespace of a namespaced original. */
    private static PolicyDraft newDraft(Manifest source, boolean mutates, String suffix) {
        String kind = mutates ? PolicyObjects.MUTATING_KIND : PolicyObjects.VALIDATING_KIND;
        Meta meta = Meta.of(source.object());
        if (!source.kind().kind().equals("Policy") && !source.kind().kind().startsWith("Namespaced")) {
            return new PolicyDraft(kind, meta.name() + suffix, source);
        }
        if (meta.namespace().isEmpty()) {
            throw new NotConvertibleException("it applies to its own namespace, so set metadata.namespace");
        }
        PolicyDraft draft = new PolicyDraft(kind, meta.namespace() + "-" + meta.name() + suffix, source);
        draft.addMatchCondition(
                "kyverno-namespace",
                Cel.in(Cel.NAMESPACE_EXPR, List.of(meta.namespace()))
                        + " && request.resource.resource != 'namespaces'");
        return draft;
    }

    /** Converts a ValidatingPolicy or MutatingPolicy, or the namespaced form of one. */
    static PolicyDraft convertCelPolicy(Manifest source, KindResolver kinds) {
        boolean mutates = source.kind().kind().endsWith("MutatingPolicy");
        JsonNode spec = source.object().path("spec").deepCopy();
        Fields.rejectUnknownFields(
                spec,
                "spec",
                Stream.concat(
                                Stream.of(
                                        "matchConstraints",
                                        MATCH_CONDITIONS_FIELD,
                                        "variables",
                                        "failurePolicy",
                                        "autogen",
                                        "evaluation",
                                        WEBHOOK_CONFIGURATION_FIELD),
                                mutates
                                        ? Stream.of("mutations", "reinvocationPolicy")
                                        : Stream.of("validations", "auditAnnotations", "validationActions"))
                        .toArray(String[]::new));
        Fields.rejectUnknownFields(
                spec.path("evaluation"), "spec.evaluation", "mode", "admission", "background", "mutateExisting");
        Fields.rejectUnknownFields(
                spec.path("autogen"),
                "spec.autogen",
                "podControllers",
                "validatingAdmissionPolicy",
                "mutatingAdmissionPolicy");
        Fields.rejectUnknownFields(
                spec.path(WEBHOOK_CONFIGURATION_FIELD), WEBHOOK_CONFIGURATION_FIELD, "timeoutSeconds");
        if (!spec.at("/evaluation/mode").asString("Kubernetes").equals("Kubernetes")
                || !spec.at("/evaluation/admission/enabled").asBoolean(true)) {
            throw new NotConvertibleException("with this spec.evaluation, it does not apply to admission requests");
        }
        PolicyDraft draft = newDraft(source, mutates, "");
        draft.setScanned(spec.at("/evaluation/background/enabled").asBoolean(true));
        Fields.list(spec, "variables")
                .forEach(each -> draft.variables().reserveName(each.path("name").asString("")));
        new KyvernoLibraryRewriter(draft, kinds).rewrite(spec);
        draft.copyToSpec(spec, "failurePolicy", "matchConstraints", "variables", "auditAnnotations");
        draft.addMatchConditions(Fields.list(spec, MATCH_CONDITIONS_FIELD));
        if (mutates) {
            draft.copyToSpec(spec, "mutations");
            draft.spec()
                    .put("reinvocationPolicy", spec.path("reinvocationPolicy").asString("Never"));
        } else {
            draft.setValidations(Fields.list(spec, "validations"), "");
        }
        if (spec.at("/evaluation/mutateExisting/enabled").asBoolean(false)) {
            throw new NotConvertibleException(
                    "with mutateExisting, it changes existing objects; turn that off, or write an operator instead");
        }
        if (spec.path("reinvocationPolicy").asString("").equals("IfNeeded")) {
            throw new NotConvertibleException(
                    "with reinvocationPolicy: IfNeeded, it would also run again after Davit's other policies; remove the field, and set it in the result to accept that");
        }
        if (matchesOnlyPods(spec.path("matchConstraints"))) {
            JsonNode named = spec.at("/autogen/podControllers");
            enablePodTemplates(
                    draft,
                    spec,
                    named.hasNonNull("controllers")
                            ? String.join(",", Fields.strings(named, "controllers"))
                            : DEFAULT_AUTOGEN_CONTROLLERS);
        }
        List<String> actions = Fields.strings(spec, "validationActions");
        // Kubernetes does not allow Warn together with Deny.
        draft.addBinding(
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
