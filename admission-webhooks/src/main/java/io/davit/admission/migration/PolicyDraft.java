package io.davit.admission.migration;

import io.davit.admission.manifest.Manifest;
import io.davit.admission.migration.KindResolver.Target;
import io.davit.admission.verdict.Action;
import io.davit.admission.verdict.PolicyObjects;
import io.davit.admission.verdict.PolicyResources;
import io.davit.model.GroupVersionKind;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** An admission policy and its bindings under construction. */
final class PolicyDraft {

    private final ObjectNode policy = Json.object().put("apiVersion", "admissionregistration.k8s.io/v1");
    private final DraftVariables variables = new DraftVariables();
    private final String kind;
    private final String name;
    private final List<ObjectNode> matchConditions = new ArrayList<>();
    private final List<ObjectNode> bindings = new ArrayList<>();
    private final List<ObjectNode> imageRules = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    /** @param kind {@link PolicyObjects#VALIDATING_KIND} or {@link PolicyObjects#MUTATING_KIND} */
    PolicyDraft(String kind, String name, Manifest source) {
        this.kind = kind;
        policy.put("kind", kind);
        this.name = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9.]+", "-").replaceAll("^[-.]+|[-.]+$", "");
        Meta.of(policy).name(this.name);
        annotate(PolicyObjects.IMPORTED_FROM_ANNOTATION, source.title());
        String description = Meta.of(source.object()).annotations().get("policies.kyverno.io/description");
        if (description != null) {
            annotate("kubernetes.io/description", description.strip());
        }
    }

    boolean isMutating() {
        return kind.equals(PolicyObjects.MUTATING_KIND);
    }

    boolean appliesToPodTemplates() {
        return Meta.of(policy).annotations().containsKey(PolicyObjects.POD_TEMPLATES_ANNOTATION);
    }

    /** Adds a {@code verifyImages} field. Each becomes a policy of its own, so all of them must be satisfied. */
    void addImageRule(ObjectNode rule) {
        imageRules.add(rule);
    }

    DraftVariables variables() {
        return variables;
    }

    ObjectNode spec() {
        return policy.withObjectProperty("spec");
    }

    ObjectNode matchConstraints() {
        return spec().withObjectProperty("matchConstraints");
    }

    void annotate(String key, String value) {
        Meta.of(policy).annotation(key, value);
    }

    void setScanned(boolean scanned) {
        if (!scanned && !isMutating()) {
            annotate(PolicyObjects.SCAN_ANNOTATION, "false");
        }
    }

    /** Copies the fields that have a value into the spec. */
    void copyToSpec(JsonNode from, String... fields) {
        for (String field : fields) {
            if (Fields.isSet(from.path(field))) {
                spec().set(field, from.get(field).deepCopy());
            }
        }
    }

    void addResourceRule(Target target, List<String> operations) {
        ObjectNode rule = target.toResourceRule(operations);
        ArrayNode rules = matchConstraints().withArrayProperty("resourceRules");
        if (rules.valueStream().noneMatch(rule::equals)) {
            rules.add(rule);
        }
        if (target.resource().equals(KindResolver.WILDCARD) && !Wildcards.containsWildcard(target.kind())) {
            addNote("matches the kind " + target.kind() + " by name among all resources of the group " + target.group()
                    + "; add its CRD to the files for a narrower rule");
        }
    }

    void addMatchCondition(String conditionName, String expression) {
        if (!expression.equals(Cel.TRUE)) {
            matchConditions.add(Json.object().put("name", conditionName).put("expression", expression));
        }
    }

    /** Adds match conditions. Names that Kubernetes would reject are adapted. */
    void addMatchConditions(List<JsonNode> others) {
        for (JsonNode each : others) {
            Fields.rejectUnknownFields(each, "a condition", "name", "expression");
            String sanitizedName = each.path("name").asString("").replaceAll("[^A-Za-z0-9_.]+", "-");
            addMatchCondition(
                    sanitizedName
                            .substring(0, Math.min(sanitizedName.length(), 63))
                            .replaceAll("^[-_.]+|[-_.]+$", ""),
                    each.path("expression").asString(""));
        }
    }

    /** Adds a binding, and returns its spec. */
    ObjectNode addBinding(List<String> actions) {
        ObjectNode binding = PolicyObjects.createBinding(kind, name, Action.Deny);
        if (!bindings.isEmpty()) {
            Meta.of(binding).name(name + "-" + (bindings.size() + 1));
        }
        bindings.add(binding);
        ObjectNode spec = binding.withObjectProperty("spec");
        if (!isMutating()) {
            actions.forEach(spec.putArray("validationActions")::add);
        }
        return spec;
    }

    /** Records a difference from the original that the user should know. */
    void addNote(String note) {
        if (!notes.contains(note)) {
            notes.add(note);
        }
    }

    List<String> notes() {
        return notes;
    }

    /** Completes the policy, and returns a resource for each binding, or the native policy followed by its bindings. */
    List<ObjectNode> build(PolicyImport.Format format) {
        List<String> guards = new ArrayList<>();
        // A false condition outweighs an error in another, so conditions that can fail stay together.
        boolean guarded = !matchConditions.stream().allMatch(this::canBeMatchCondition);
        for (ObjectNode condition : matchConditions) {
            String expression = condition.path("expression").asString("");
            boolean cannotFail = condition.path("name").asString("").matches("(kyverno|gatekeeper)-.*");
            if (!guarded || (cannotFail && canBeMatchCondition(condition))) {
                spec().withArrayProperty("matchConditions")
                        .add(condition.put("expression", CelFormatter.format(variables.inline(expression, spec()))));
            } else {
                guards.add(expression);
            }
        }
        if (!guards.isEmpty() && isMutating()) {
            guardMutations(Cel.all(guards));
        } else if (!guards.isEmpty()) {
            guardValidations(Cel.all(guards));
        }
        variables.writeTo(this);
        if (format == PolicyImport.Format.RESOURCES) {
            return bindings.stream()
                    .map(this::toPolicyResource)
                    .flatMap(this::withEachImageRule)
                    .toList();
        }
        if (Meta.of(policy).annotations().containsKey(PolicyObjects.LOOKUPS_ANNOTATION)
                || variables.readsWorkload()
                || !imageRules.isEmpty()) {
            throw new NotConvertibleException(
                    "it reads other objects or a registry, which only the webhook service can do; omit --native");
        }
        List<ObjectNode> objects = new ArrayList<>(List.of(policy));
        objects.addAll(bindings);
        return objects;
    }

    /** A match condition cannot read variables or the namespace. Only for a mutation is it worth repeating their definitions. */
    private boolean canBeMatchCondition(ObjectNode condition) {
        String written = condition.path("expression").asString("");
        String expression = isMutating() ? variables.inline(written, spec()) : written;
        return !CelSyntax.usesIdentifier(expression, "variables")
                && !CelSyntax.usesIdentifier(expression, "namespaceObject");
    }

    private ObjectNode toPolicyResource(ObjectNode binding) {
        GroupVersionKind type = isMutating() ? PolicyResources.MUTATING_KIND : PolicyResources.VALIDATING_KIND;
        ObjectNode resource =
                policy.deepCopy().put("apiVersion", type.apiVersion()).put("kind", type.kind());
        Meta.of(resource).name(Meta.of(binding).name());
        resource.withObjectProperty("spec")
                .setAll(binding.withObjectProperty("spec").deepCopy().retain("validationActions", "paramRef"));
        binding.at("/spec/matchResources/namespaceSelector/matchExpressions")
                .forEach(each -> resource.withArray("/spec/matchConstraints/namespaceSelector/matchExpressions")
                        .add(each));
        return resource;
    }

    private Stream<ObjectNode> withEachImageRule(ObjectNode resource) {
        if (imageRules.isEmpty()) {
            return Stream.of(resource);
        }
        return IntStream.range(0, imageRules.size()).mapToObj(i -> {
            ObjectNode copy = resource.deepCopy();
            Meta.of(copy).name(Meta.of(resource).name() + (i == 0 ? "" : "-signature-" + (i + 1)));
            copy.withObjectProperty("spec").set(VerifyImagesRuleTranslator.VERIFY_IMAGES_FIELD, imageRules.get(i));
            return copy;
        });
    }

    private void declareGuardVariable(String guard) {
        spec().withArrayProperty("variables")
                .addObject()
                .put("name", "isInScope")
                .put("expression", CelFormatter.format(guard));
    }

    private void guardMutations(String guard) {
        JsonNode mutations = spec().path("mutations");
        if (mutations.size() > 1
                && CelSyntax.usesIdentifier(
                        variables.inline(guard, spec()).replaceAll("object\\.(kind|metadata\\.name)", ""), "object")) {
            throw new NotConvertibleException(
                    "it has several mutations, and a condition that reads both the object and other objects");
        }
        declareGuardVariable(guard);
        for (JsonNode each : mutations) {
            boolean isPatch = each.has("jsonPatch");
            if (each.path(isPatch ? "jsonPatch" : "applyConfiguration") instanceof ObjectNode mutation) {
                mutation.put(
                        "expression",
                        "!variables.isInScope ? " + (isPatch ? Cel.EMPTY_LIST : "Object{}") + " :\n"
                                + mutation.path("expression").asString(""));
            }
        }
    }

    private void guardValidations(String guard) {
        if (spec().has("auditAnnotations") || !imageRules.isEmpty()) {
            throw new NotConvertibleException(
                    (imageRules.isEmpty() ? "auditAnnotations" : VerifyImagesRuleTranslator.VERIFY_IMAGES_FIELD)
                            + " cannot be combined with conditions that read variables or namespace labels");
        }
        declareGuardVariable(guard);
        for (JsonNode each : spec().path("validations")) {
            if (each instanceof ObjectNode validation) {
                String expression = validation.path("expression").asString("");
                validation.put(
                        "expression",
                        expression.equals(Cel.FALSE)
                                ? "!variables.isInScope"
                                : "!variables.isInScope ||\n" + Cel.parenthesizeIfNeeded(expression));
                // The default message would show the guard.
                if (!validation.hasNonNull("message")) {
                    validation.put("message", "failed expression: " + toSingleLine(expression));
                }
            }
        }
    }

    static String toSingleLine(String text) {
        return text.strip().replaceAll("\\s+", " ");
    }

    /**
     * Sets the validations. Kubernetes, unlike the other engines, rejects line breaks in a message.
     *
     * @param message the default message; empty for none
     */
    void setValidations(List<JsonNode> validations, String message) {
        ArrayNode copies = spec().putArray("validations");
        for (JsonNode each : validations) {
            Fields.rejectUnknownFields(each, "a validation", "expression", "message", "messageExpression", "reason");
            ObjectNode copy = copies.addObject();
            each.forEachEntry((field, value) -> {
                if (!value.asString("").isBlank()) {
                    copy.put(field, value.asString("").strip());
                }
            });
            String text = toSingleLine(copy.path("message").asString(message));
            if (!text.isEmpty()) {
                copy.put("message", text);
            }
        }
    }
}
