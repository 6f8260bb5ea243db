package io.davit.admission.migration;

import io.davit.admission.manifest.Manifest;
import io.davit.admission.migration.KindResolver.Target;
import io.davit.admission.verdict.Action;
import io.davit.admission.verdict.PolicyObjects;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** A ValidatingAdmissionPolicy and its bindings under construction. */
final class PolicyDraft {

    /** What a match condition cannot read. */
    private static final Pattern UNAVAILABLE = Pattern.compile("\\b(variables|namespaceObject)\\b");

    private final ObjectNode policy =
            Json.object().put("apiVersion", "admissionregistration.k8s.io/v1").put("kind", PolicyObjects.VALIDATING);
    private final String name;
    private final List<ObjectNode> conditions = new ArrayList<>();
    private final List<ObjectNode> bindings = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    PolicyDraft(String name, Manifest source) {
        this.name = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9.]+", "-").replaceAll("^[-.]+|[-.]+$", "");
        Meta.of(policy).name(this.name);
        annotate("davit.io/imported-from", source.title());
        String description = Meta.of(source.object()).annotations().get("policies.kyverno.io/description");
        if (description != null) {
            annotate("kubernetes.io/description", description.strip());
        }
    }

    ObjectNode spec() {
        return policy.withObjectProperty("spec");
    }

    ObjectNode constraints() {
        return spec().withObjectProperty("matchConstraints");
    }

    void annotate(String key, String value) {
        Meta.of(policy).annotation(key, value);
    }

    /** Copies the fields that have a value into the spec. */
    void copy(JsonNode from, String... fields) {
        for (String field : fields) {
            if (Fields.isSet(from.path(field))) {
                spec().set(field, from.get(field).deepCopy());
            }
        }
    }

    void match(Target target, List<String> operations) {
        ObjectNode rule = target.rule(operations);
        ArrayNode rules = constraints().withArrayProperty("resourceRules");
        if (rules.valueStream().noneMatch(rule::equals)) {
            rules.add(rule);
        }
        if (target.resource().equals(KindResolver.ALL) && !Cel.hasWildcard(target.kind())) {
            note("matches the kind " + target.kind() + " by name among all resources of the group " + target.group()
                    + "; add its CRD to the files for a narrower rule");
        }
    }

    void condition(String conditionName, String expression) {
        if (!expression.equals(Cel.TRUE)) {
            conditions.add(Json.object().put("name", conditionName).put("expression", expression));
        }
    }

    /** Adds match conditions. Names that Kubernetes would reject are adapted. */
    void conditions(List<JsonNode> others) {
        for (JsonNode each : others) {
            Fields.allowOnly(each, "a condition", "name", "expression");
            String own = each.path("name").asString("").replaceAll("[^A-Za-z0-9_.]+", "-");
            condition(
                    own.substring(0, Math.min(own.length(), 63)).replaceAll("^[-_.]+|[-_.]+$", ""),
                    each.path("expression").asString(""));
        }
    }

    /** Adds a binding, and returns its spec. */
    ObjectNode bind(List<String> actions) {
        ObjectNode binding = PolicyObjects.binding(PolicyObjects.VALIDATING, name, Action.Deny);
        if (!bindings.isEmpty()) {
            Meta.of(binding).name(name + "-" + (bindings.size() + 1));
        }
        bindings.add(binding);
        ObjectNode spec = binding.withObjectProperty("spec");
        actions.forEach(spec.putArray("validationActions")::add);
        return spec;
    }

    /** Records a difference from the original that the user should know. */
    void note(String note) {
        if (!notes.contains(note)) {
            notes.add(note);
        }
    }

    List<String> notes() {
        return notes;
    }

    /** Completes the policy, and returns it followed by its bindings. */
    List<ObjectNode> build() {
        List<String> expressions = conditions.stream()
                .map(each -> each.path("expression").asString(""))
                .toList();
        if (expressions.stream().anyMatch(each -> UNAVAILABLE.matcher(each).find())) {
            guardValidations(Cel.all(expressions));
        } else if (!conditions.isEmpty()) {
            spec().putArray("matchConditions").addAll(conditions);
        }
        List<ObjectNode> objects = new ArrayList<>(List.of(policy));
        objects.addAll(bindings);
        return objects;
    }

    private void guardValidations(String guard) {
        if (spec().has("auditAnnotations")) {
            throw new NotConvertibleException(
                    "auditAnnotations cannot be combined with conditions that read variables or namespace labels");
        }
        spec().withArrayProperty("variables")
                .addObject()
                .put("name", "isInScope")
                .put("expression", "dyn(" + Cel.grouped(guard) + ") == true");
        for (JsonNode each : spec().path("validations")) {
            if (each instanceof ObjectNode validation) {
                String expression = validation.path("expression").asString("");
                validation.put("expression", "!variables.isInScope || " + Cel.grouped(expression));
                // The default message would show the guard.
                if (!validation.hasNonNull("message")) {
                    validation.put("message", "failed expression: " + oneLine(expression));
                }
            }
        }
    }

    static String oneLine(String text) {
        return text.strip().replaceAll("\\s+", " ");
    }

    /**
     * Sets the validations. Kubernetes, unlike the other engines, rejects line breaks in a message.
     *
     * @param message the default message; empty for none
     */
    void validations(List<JsonNode> validations, String message) {
        ArrayNode copies = spec().putArray("validations");
        for (JsonNode each : validations) {
            Fields.allowOnly(each, "a validation", "expression", "message", "messageExpression", "reason");
            ObjectNode copy = copies.addObject();
            each.forEachEntry((field, value) -> {
                if (!value.asString("").isBlank()) {
                    copy.put(field, value.asString("").strip());
                }
            });
            String text = oneLine(copy.path("message").asString(message));
            if (!text.isEmpty()) {
                copy.put("message", text);
            }
        }
    }
}
