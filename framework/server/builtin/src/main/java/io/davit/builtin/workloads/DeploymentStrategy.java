package io.davit.builtin.workloads;

import io.davit.builtin.pods.PodSpecDefaults;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.GoStructFormat;
import io.davit.builtin.rules.SemanticEquality;
import io.davit.kinds.DecodingCheck;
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
final class DeploymentStrategy extends WorkloadStrategy implements DecodingCheck {

    private static final String ROLLBACK = "deprecated.deployment.rollback.to";
    private static final List<String> COUNTS = List.of(
            "observedGeneration",
            "replicas",
            "updatedReplicas",
            "readyReplicas",
            "availableReplicas",
            "unavailableReplicas",
            "terminatingReplicas",
            "collisionCount");

    DeploymentStrategy() {
        super(Names::dns1123Subdomain, COUNTS);
    }

    @Override
    public void defaults(ObjectNode object) {
        ObjectNode spec = Defaulting.object(object, "spec");
        Defaulting.number(spec, "replicas", 1);
        ObjectNode strategy = Defaulting.object(spec, "strategy");
        Defaulting.text(strategy, "type", "RollingUpdate");
        if (strategy.path("type").asString("").equals("RollingUpdate")) {
            ObjectNode rolling = Defaulting.object(strategy, "rollingUpdate");
            quarter(rolling, "maxUnavailable");
            quarter(rolling, "maxSurge");
        }
        Defaulting.number(spec, "revisionHistoryLimit", 10);
        Defaulting.number(spec, "progressDeadlineSeconds", 600);
        PodSpecDefaults.apply(Defaulting.object(Defaulting.object(spec, "template"), "spec"));
    }

    @Override
    public String unreadable(ObjectNode body) {
        String revision = Meta.of(body).annotations().getOrDefault(ROLLBACK, "");
        String problem = revision.isEmpty() ? "" : NumericAnnotation.problem(revision);
        return problem.isEmpty()
                ? ""
                : "failed to parse annotation[" + ROLLBACK + "]=" + revision + " as int64: " + problem;
    }

    private static void quarter(ObjectNode rolling, String field) {
        if (!WorkloadRules.isSet(rolling.get(field))) {
            rolling.put(field, "25%");
        }
    }

    /** Annotations are copied to ReplicaSets, so changing them increments the generation. */
    @Override
    protected boolean contentChanged(ObjectNode object, ObjectNode old) {
        return super.contentChanged(object, old)
                || !SemanticEquality.equal(
                        object.path("metadata").get("annotations"),
                        old.path("metadata").get("annotations"));
    }

    @Override
    protected void statusUpdated(ObjectNode object, ObjectNode old) {
        Defaulting.copyField("labels", Meta.of(object).node(), Meta.of(old).node());
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        FieldValidator fieldValidator = FieldValidator.into(errors);
        Field spec = Field.of(object).get("spec");
        fieldValidator.notNegative(spec.get("replicas"));
        WorkloadRules.neededSelector(spec.get("selector"), "deployment", fieldValidator);
        WorkloadRules.validateTemplate(spec, "ReplicaSet", fieldValidator);
        validateStrategy(spec.get("strategy"), fieldValidator);
        fieldValidator.notNegative(spec.get("minReadySeconds"));
        fieldValidator.notNegative(spec.get("revisionHistoryLimit"));
        Field deadline = spec.get("progressDeadlineSeconds");
        if (deadline.isPresent()) {
            fieldValidator.notNegative(deadline);
            if (deadline.number() <= spec.get("minReadySeconds").number()) {
                fieldValidator.invalid(deadline, "must be greater than minReadySeconds");
            }
        }
    }

    private static void validateStrategy(Field strategy, FieldValidator fieldValidator) {
        Field rolling = strategy.get("rollingUpdate");
        switch (strategy.get("type").text()) {
            case "Recreate" -> {
                if (rolling.isPresent()) {
                    fieldValidator.forbidden(rolling, "may not be specified when strategy `type` is 'Recreate'");
                }
            }
            case "RollingUpdate" -> validateRollingUpdate(rolling, fieldValidator);
            default ->
                fieldValidator
                        .errors()
                        .notSupported(
                                strategy.path(),
                                GoStructFormat.of("DeploymentStrategy", strategy.value()),
                                List.of("Recreate", "RollingUpdate"));
        }
    }

    private static void validateRollingUpdate(Field rolling, FieldValidator fieldValidator) {
        Field unavailable = rolling.get("maxUnavailable");
        Field surge = rolling.get("maxSurge");
        WorkloadRules.validateAmount(unavailable, fieldValidator);
        WorkloadRules.validateAmount(surge, fieldValidator);
        if (WorkloadRules.amountOf(unavailable) == 0 && WorkloadRules.amountOf(surge) == 0) {
            fieldValidator.invalid(unavailable, "may not be 0 when `maxSurge` is 0");
        }
        WorkloadRules.validateAtMost100Percent(unavailable, fieldValidator);
    }

    @Override
    void validateCounts(Field status, Field old, FieldValidator fieldValidator) {
        ReplicaCounts.validateAtMostReplicas(
                status, List.of("updatedReplicas", "readyReplicas", "availableReplicas"), fieldValidator);
        ReplicaCounts.validateAvailableAtMost(status, "readyReplicas", "readyReplicas", fieldValidator);
        ReplicaCounts.validateCollisions(status, old, fieldValidator);
    }
}
