package io.davit.builtin.workloads;

import io.davit.builtin.pods.PodSpecDefaults;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.GoStructFormat;
import io.davit.builtin.rules.SemanticEquality;
import io.davit.kinds.DecodingValidator;
import io.davit.model.error.FieldErrors;
import io.davit.model.meta.Meta;
import io.davit.model.name.Names;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * Defaults and validation for Deployments. {@link WorkloadStrategy} implements the shared rules, such as the immutable
 * selector.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/controllers/deployment/">Deployments</a>
 */
final class DeploymentStrategy extends WorkloadStrategy implements DecodingValidator {

    private static final String ROLLBACK_ANNOTATION = "deprecated.deployment.rollback.to";
    private static final List<String> STATUS_COUNT_FIELDS = List.of(
            "observedGeneration",
            "replicas",
            "updatedReplicas",
            "readyReplicas",
            "availableReplicas",
            "unavailableReplicas",
            "terminatingReplicas",
            "collisionCount");

    DeploymentStrategy() {
        super(Names::dns1123Subdomain, STATUS_COUNT_FIELDS);
    }

    @Override
    public void setDefaults(ObjectNode object) {
        ObjectNode spec = Defaulting.ensureObject(object, "spec");
        Defaulting.defaultNumber(spec, "replicas", 1);
        ObjectNode strategy = Defaulting.ensureObject(spec, "strategy");
        Defaulting.defaultStringIfEmpty(strategy, "type", "RollingUpdate");
        if (strategy.path("type").asString("").equals("RollingUpdate")) {
            ObjectNode rollingUpdate = Defaulting.ensureObject(strategy, "rollingUpdate");
            defaultTo25Percent(rollingUpdate, "maxUnavailable");
            defaultTo25Percent(rollingUpdate, "maxSurge");
        }
        Defaulting.defaultNumber(spec, "revisionHistoryLimit", 10);
        Defaulting.defaultNumber(spec, "progressDeadlineSeconds", 600);
        PodSpecDefaults.apply(Defaulting.ensureObject(Defaulting.ensureObject(spec, "template"), "spec"));
    }

    @Override
    public String findDecodingError(ObjectNode body) {
        String revision = Meta.of(body).annotations().getOrDefault(ROLLBACK_ANNOTATION, "");
        String problem = revision.isEmpty() ? "" : NumericAnnotation.findParseError(revision);
        return problem.isEmpty()
                ? ""
                : "failed to parse annotation[" + ROLLBACK_ANNOTATION + "]=" + revision + " as int64: " + problem;
    }

    private static void defaultTo25Percent(ObjectNode rollingUpdate, String field) {
        if (!WorkloadRules.isSet(rollingUpdate.get(field))) {
            rollingUpdate.put(field, "25%");
        }
    }

    /** Annotations are copied to ReplicaSets, so changing them increments the generation. */
    @Override
    protected boolean hasContentChanged(ObjectNode object, ObjectNode old) {
        return super.hasContentChanged(object, old)
                || !SemanticEquality.equal(
                        object.path("metadata").get("annotations"),
                        old.path("metadata").get("annotations"));
    }

    @Override
    protected void beforeStatusUpdate(ObjectNode object, ObjectNode old) {
        Defaulting.copyField("labels", Meta.of(object).node(), Meta.of(old).node());
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        Field spec = Field.of(object).get("spec");
        fieldValidator.validateNonNegative(spec.get("replicas"));
        WorkloadRules.requireSelector(spec.get("selector"), "deployment", fieldValidator);
        WorkloadRules.validateTemplate(spec, "ReplicaSet", fieldValidator);
        validateStrategy(spec.get("strategy"), fieldValidator);
        fieldValidator.validateNonNegative(spec.get("minReadySeconds"));
        fieldValidator.validateNonNegative(spec.get("revisionHistoryLimit"));
        Field deadline = spec.get("progressDeadlineSeconds");
        if (deadline.isPresent()) {
            fieldValidator.validateNonNegative(deadline);
            if (deadline.longValue() <= spec.get("minReadySeconds").longValue()) {
                fieldValidator.invalid(deadline, "must be greater than minReadySeconds");
            }
        }
    }

    private static void validateStrategy(Field strategy, FieldValidator fieldValidator) {
        Field rollingUpdate = strategy.get("rollingUpdate");
        switch (strategy.get("type").text()) {
            case "Recreate" -> {
                if (rollingUpdate.isPresent()) {
                    fieldValidator.forbidden(rollingUpdate, "may not be specified when strategy `type` is 'Recreate'");
                }
            }
            case "RollingUpdate" -> validateRollingUpdate(rollingUpdate, fieldValidator);
            default ->
                fieldValidator
                        .errors()
                        .notSupported(
                                strategy.path(),
                                GoStructFormat.format("DeploymentStrategy", strategy.value()),
                                List.of("Recreate", "RollingUpdate"));
        }
    }

    private static void validateRollingUpdate(Field rollingUpdate, FieldValidator fieldValidator) {
        Field unavailable = rollingUpdate.get("maxUnavailable");
        Field surge = rollingUpdate.get("maxSurge");
        WorkloadRules.validateIntOrPercent(unavailable, fieldValidator);
        WorkloadRules.validateIntOrPercent(surge, fieldValidator);
        if (WorkloadRules.intOrPercentValue(unavailable) == 0 && WorkloadRules.intOrPercentValue(surge) == 0) {
            fieldValidator.invalid(unavailable, "may not be 0 when `maxSurge` is 0");
        }
        WorkloadRules.validateAtMost100Percent(unavailable, fieldValidator);
    }

    @Override
    void validateReplicaCounts(Field status, Field old, FieldValidator fieldValidator) {
        ReplicaCounts.validateAtMostReplicas(
                status, List.of("updatedReplicas", "readyReplicas", "availableReplicas"), fieldValidator);
        ReplicaCounts.validateAvailableReplicasAtMost(status, "readyReplicas", "readyReplicas", fieldValidator);
        ReplicaCounts.validateCollisionCount(status, old, fieldValidator);
    }
}
