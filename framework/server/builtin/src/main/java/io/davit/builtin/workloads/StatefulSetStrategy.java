package io.davit.builtin.workloads;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.pods.AlphaFields;
import io.davit.builtin.pods.PodSpecDefaults;
import io.davit.builtin.pods.PodTemplateRules;
import io.davit.builtin.pods.PodWarnings;
import io.davit.builtin.pods.VolumeClaimTemplateRules;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.GoStructFormat;
import io.davit.builtin.rules.SemanticEquality;
import io.davit.model.error.FieldErrors;
import io.davit.model.json.Json;
import io.davit.model.name.Names;
import io.davit.model.selector.LabelSelector;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Defaults and validation for StatefulSets.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/">StatefulSets</a>
 */
final class StatefulSetStrategy extends KindStrategy {

    private static final List<String> MUTABLE_FIELDS = List.of(
            "replicas",
            "ordinals",
            "template",
            "updateStrategy",
            "revisionHistoryLimit",
            "persistentVolumeClaimRetentionPolicy",
            "minReadySeconds");
    private static final List<String> STATUS_COUNT_FIELDS = List.of(
            "replicas",
            "readyReplicas",
            "currentReplicas",
            "updatedReplicas",
            "availableReplicas",
            "observedGeneration",
            "collisionCount");

    StatefulSetStrategy() {
        super(Names::dns1123Label, Trait.STATUS, Trait.GENERATION);
    }

    @Override
    public void setDefaults(ObjectNode object) {
        ObjectNode spec = Defaulting.ensureObject(object, "spec");
        Defaulting.defaultStringIfEmpty(spec, "podManagementPolicy", "OrderedReady");
        setUpdateStrategyDefaults(Defaulting.ensureObject(spec, "updateStrategy"));
        ObjectNode retention = Defaulting.ensureObject(spec, "persistentVolumeClaimRetentionPolicy");
        Defaulting.defaultStringIfEmpty(retention, "whenDeleted", "Retain");
        Defaulting.defaultStringIfEmpty(retention, "whenScaled", "Retain");
        Defaulting.defaultNumber(spec, "replicas", 1);
        Defaulting.defaultNumber(spec, "revisionHistoryLimit", 10);
        for (ObjectNode claim : Defaulting.objectsInList(spec, "volumeClaimTemplates")) {
            claim.put("apiVersion", "v1");
            claim.put("kind", "PersistentVolumeClaim");
            Defaulting.defaultStringIfAbsent(Defaulting.ensureObject(claim, "spec"), "volumeMode", "Filesystem");
            Defaulting.defaultStringIfEmpty(Defaulting.ensureObject(claim, "status"), "phase", "Pending");
        }
        PodSpecDefaults.apply(Defaulting.ensureObject(Defaulting.ensureObject(spec, "template"), "spec"));
    }

    private static void setUpdateStrategyDefaults(ObjectNode strategy) {
        if (strategy.path("type").asString("").isEmpty()) {
            strategy.put("type", "RollingUpdate");
            Defaulting.ensureObject(strategy, "rollingUpdate");
        }
        ObjectNode rolling = Defaulting.objectOrNull(strategy, "rollingUpdate");
        if (rolling != null && strategy.path("type").asString("").equals("RollingUpdate")) {
            Defaulting.defaultNumber(rolling, "partition", 0);
        }
    }

    @Override
    protected ObjectNode newStatus() {
        return WorkloadRules.statusWithZeroCounts("replicas", "availableReplicas");
    }

    @Override
    protected void beforeCreate(ObjectNode object) {
        dropMaxUnavailable(object);
        AlphaFields.dropFromTemplate(object, null);
    }

    @Override
    protected void beforeUpdate(ObjectNode object, ObjectNode old) {
        AlphaFields.dropFromTemplate(object, old);
        preservePvcTemplateTypeMeta(object, old);
        boolean used = WorkloadRules.isSet(
                old.path("spec").path("updateStrategy").path("rollingUpdate").get("maxUnavailable"));
        if (!used) {
            dropMaxUnavailable(object);
        }
    }

    /** Earlier releases stored whatever type a claim template named, and the templates are immutable. */
    private static void preservePvcTemplateTypeMeta(ObjectNode object, ObjectNode old) {
        List<ObjectNode> claims = Defaulting.objectsInList(object.get("spec"), "volumeClaimTemplates");
        List<ObjectNode> stored = Defaulting.objectsInList(old.get("spec"), "volumeClaimTemplates");
        for (int i = 0; i < Math.min(claims.size(), stored.size()); i++) {
            Defaulting.copyField("apiVersion", claims.get(i), stored.get(i));
            Defaulting.copyField("kind", claims.get(i), stored.get(i));
        }
    }

    /** Drops {@code maxUnavailable}, whose feature gate is disabled. */
    private static void dropMaxUnavailable(ObjectNode object) {
        ObjectNode strategy = Defaulting.objectOrNull(Defaulting.objectOrNull(object, "spec"), "updateStrategy");
        ObjectNode rolling = Defaulting.objectOrNull(strategy, "rollingUpdate");
        if (rolling != null) {
            rolling.remove("maxUnavailable");
        }
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        validateStatefulSet(object, true, true, FieldValidator.reportingTo(errors));
    }

    /**
     * @param includeImmutableFields whether to validate the immutable fields: {@code serviceName} and {@code volumeClaimTemplates}
     * @param includePodTemplate whether to validate the pod template
     */
    private static void validateStatefulSet(
            ObjectNode object,
            boolean includeImmutableFields,
            boolean includePodTemplate,
            FieldValidator fieldValidator) {
        Field spec = Field.of(object).get("spec");
        validatePodManagementPolicy(spec, fieldValidator);
        validatePvcRetentionPolicy(spec.get("persistentVolumeClaimRetentionPolicy"), fieldValidator);
        if (includeImmutableFields) {
            for (Field claim : spec.get("volumeClaimTemplates").items()) {
                VolumeClaimTemplateRules.validateSpec(claim.get("spec"), fieldValidator);
            }
        }
        fieldValidator.validateNonNegative(spec.get("replicas"));
        fieldValidator.validateNonNegative(spec.get("minReadySeconds"));
        fieldValidator.validateNonNegative(spec.get("ordinals").get("start"));
        Field service = spec.get("serviceName");
        if (includeImmutableFields && !service.text().isEmpty()) {
            fieldValidator.validateString(service, Names::dns1123Label);
        }
        WorkloadRules.requireSelector(spec.get("selector"), "statefulset", fieldValidator);
        LabelSelector selector = WorkloadRules.parseSelector(spec.get("selector"));
        if (selector == null) {
            fieldValidator.invalid(spec.get("selector"), "");
        } else {
            validateTemplate(spec, selector, includePodTemplate, fieldValidator);
        }
        PodTemplateRules.validateRestartPolicyAlways(spec.get("template"), "StatefulSet", fieldValidator);
    }

    private static void validatePodManagementPolicy(Field spec, FieldValidator fieldValidator) {
        Field policy = spec.get("podManagementPolicy");
        if (fieldValidator.requireNonEmpty(policy)
                && !policy.textEquals("OrderedReady")
                && !policy.textEquals("Parallel")) {
            fieldValidator.invalid(policy, "must be 'OrderedReady' or 'Parallel'");
        }
        Field strategy = spec.get("updateStrategy");
        Field rolling = strategy.get("rollingUpdate");
        switch (strategy.get("type").text()) {
            case "" -> fieldValidator.required(strategy);
            case "OnDelete" -> {
                if (rolling.isPresent()) {
                    fieldValidator
                            .errors()
                            .invalid(
                                    rolling.path(),
                                    GoStructFormat.format("RollingUpdateStatefulSetStrategy", rolling.value()),
                                    "only allowed for updateStrategy 'RollingUpdate'");
                }
            }
            case "RollingUpdate" -> fieldValidator.validateNonNegative(rolling.get("partition"));
            default ->
                fieldValidator
                        .errors()
                        .invalid(
                                strategy.path(),
                                GoStructFormat.format("StatefulSetUpdateStrategy", strategy.value()),
                                "must be 'RollingUpdate' or 'OnDelete'");
        }
    }

    private static void validatePvcRetentionPolicy(Field policy, FieldValidator fieldValidator) {
        for (String policyField : List.of("whenDeleted", "whenScaled")) {
            fieldValidator.validateOneOf(policy.get(policyField), "Retain", "Delete");
        }
    }

    /** Validates the pod template with a volume added for each PVC template, ahead of the template's own volumes. */
    private static void validateTemplate(
            Field spec, LabelSelector selector, boolean includePodTemplate, FieldValidator fieldValidator) {
        Field template = spec.get("template");
        if (!selector.isEverything()) {
            WorkloadRules.validateSelectorMatchesTemplate(selector, template, fieldValidator);
        }
        ObjectNode fullTemplate =
                template.objectOrNull() instanceof ObjectNode given ? given.deepCopy() : Json.object();
        ArrayNode volumes = Json.array();
        Set<String> names = new HashSet<>();
        for (Field claim : spec.get("volumeClaimTemplates").items()) {
            String name = claim.get("metadata").get("name").text();
            if (!names.add(name)) {
                continue;
            }
            volumes.add(Json.object()
                    .put("name", name)
                    .set("persistentVolumeClaim", Json.object().put("claimName", name)));
        }
        // The controller replaces a volume that has the same name as a PVC template.
        for (JsonNode volume : fullTemplate.path("spec").path("volumes")) {
            boolean replaced =
                    volumes.valueStream().anyMatch(claim -> claim.path("name").equals(volume.path("name")));
            if (!replaced) {
                volumes.add(volume);
            }
        }
        if (!volumes.isEmpty()) {
            Defaulting.ensureObject(fullTemplate, "spec").set("volumes", volumes);
        }
        if (fullTemplate.get("spec") instanceof ObjectNode podSpec) {
            // The controller sets these for each pod.
            podSpec.remove(List.of("hostname", "subdomain"));
        }
        Field checked = Field.of(fullTemplate, template.path());
        if (includePodTemplate) {
            PodTemplateRules.validateTemplate(checked, fieldValidator.errors());
        }
        PodTemplateRules.validateMetadata(checked, fieldValidator);
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        FieldErrors before = new FieldErrors();
        validateStatefulSet(old, false, true, FieldValidator.reportingTo(before));
        validateStatefulSet(object, false, before.isEmpty(), FieldValidator.reportingTo(errors));
        Field spec = Field.of(object).get("spec");
        ObjectNode now = Defaulting.ensureObject(object, "spec").deepCopy();
        for (String field : MUTABLE_FIELDS) {
            Defaulting.copyField(field, now, Defaulting.objectOrNull(old, "spec"));
        }
        if (!SemanticEquality.equal(now, old.get("spec"))) {
            FieldValidator.reportingTo(errors)
                    .forbidden(
                            spec,
                            "updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template',"
                                    + " 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and"
                                    + " 'minReadySeconds' are forbidden");
        }
    }

    @Override
    protected void validateStatus(ObjectNode object, ObjectNode old, FieldErrors errors) {
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        Field status = Field.of(object).get("status");
        ReplicaCounts.validateNotNegative(status, STATUS_COUNT_FIELDS, fieldValidator);
        ReplicaCounts.validateAtMostReplicas(
                status,
                List.of("readyReplicas", "currentReplicas", "updatedReplicas", "availableReplicas"),
                fieldValidator);
        ReplicaCounts.validateAvailableReplicasAtMost(status, "readyReplicas", "status.readyReplicas", fieldValidator);
        ReplicaCounts.validateCollisionCount(status, Field.of(old).get("status"), fieldValidator);
    }

    @Override
    public void addWarnings(ObjectNode object, @Nullable ObjectNode old, Consumer<String> warn) {
        if (!WorkloadRules.isNewGeneration(object, old)) {
            return;
        }
        Field spec = Field.of(object).get("spec");
        PodWarnings.addTemplateWarnings(spec.get("template"), warn);
        if (spec.get("revisionHistoryLimit").longValue() < 0) {
            warn.accept("spec.revisionHistoryLimit: a negative value retains all historical revisions; a value >= 0 is"
                    + " recommended");
        }
    }
}
