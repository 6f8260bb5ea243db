package io.davit.hpa.keda;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Set;
import java.util.regex.Pattern;

/** Converts a ScaledObject, and writes out the defaults of KEDA where they differ from those of an Autoscaler. */
final class ScaledObjectConverter {

    private static final String KEDA_ANNOTATION_PREFIX = "autoscaling.keda.sh/";
    private static final int HPA_PERIOD_SECONDS = 15;

    /** Deployment tools would prune an object that has their labels but is not in their manifests. */
    private static final Pattern OWNER_LABEL_PATTERN = Pattern.compile(
            ".*(keda\\.sh|fluxcd\\.io|argoproj\\.io|helm\\.sh)/.*|app\\.kubernetes\\.io/(managed-by|instance)");

    private final ConversionContext context;
    private final KedaFieldReader source;
    private final ObjectNode spec = JsonNodeFactory.instance.objectNode();

    ScaledObjectConverter(ConversionContext context) {
        this.context = context;
        this.source = new KedaFieldReader(context.scaledObject.path("spec"), "spec", context);
    }

    ObjectNode convert() {
        ObjectNode autoscaler =
                spec.objectNode().put("apiVersion", "davit.io/v1").put("kind", "Autoscaler");
        KedaFieldReader metadata = new KedaFieldReader(context.scaledObject.path("metadata"), "metadata", context);
        convertMetadata(metadata, autoscaler.putObject("metadata"));
        spec.put("recommendOnly", true);
        convertTarget(source.readObject("scaleTargetRef"));
        if (source.consume("triggers").isEmpty()) {
            source.addError("triggers", "must list at least one trigger");
        }
        source.readList("triggers").forEach(trigger -> new TriggerConverter(context, trigger, spec).convert());
        convertReplicaBounds();
        convertCooldownAndPolling();
        if (source.has("fallback")) {
            convertFallback(source.readObject("fallback"));
        }
        convertAdvanced(source.readObject("advanced"));
        convertAnnotations(metadata.readObject("annotations"));
        source.rejectUnreadFields();
        return autoscaler.set("spec", spec);
    }

    private void convertMetadata(KedaFieldReader metadata, ObjectNode converted) {
        converted.put("name", metadata.readRequiredString("name"));
        if (!context.namespace.isEmpty()) {
            converted.put("namespace", context.namespace);
        }
        metadata.consume("labels").forEachEntry((name, value) -> {
            if (!OWNER_LABEL_PATTERN.matcher(name).matches()) {
                converted.withObjectProperty("labels").put(name, value.asText());
            }
        });
    }

    private void convertTarget(KedaFieldReader target) {
        String kind = target.readString("kind", "Deployment");
        spec.putObject("scaleTargetRef")
                .put("apiVersion", target.readString("apiVersion", "apps/v1"))
                .put("kind", kind)
                .put("name", target.readRequiredString("name"));
        if (kind.matches(".*(s|x|ch|sh|[^aeiou]y)")) {
            target.warn("kind", "set scaleTargetRef.resource to the plural of " + kind);
        }
        target.consume("envSourceContainerName"); // see TargetEnvironment
    }

    private void convertReplicaBounds() {
        int min = source.readNonNegativeInt("minReplicaCount", 0);
        int max = source.readNonNegativeInt("maxReplicaCount", 100);
        if (max < Math.max(1, min)) {
            source.addError("maxReplicaCount", "must be at least " + Math.max(1, min));
        }
        int idle = source.readNonNegativeInt("idleReplicaCount", min);
        if (idle < min && min > 1) {
            source.warn("idleReplicaCount", "is dropped: an inactive workload keeps %d replicas".formatted(min));
        } else {
            min = Math.min(min, idle);
        }
        boolean canActivate = spec.has("triggers") || spec.has("schedules");
        spec.put("minReplicas", canActivate ? min : Math.max(1, min)).put("maxReplicas", max);
    }

    private void convertCooldownAndPolling() {
        spec.put("cooldownPeriod", source.readNonNegativeInt("cooldownPeriod", 300) + "s");
        source.ignoreWithWarning("initialCooldownPeriod", "the first cooldown is as long as the others");
        if (source.has("pollingInterval")) {
            int seconds = Math.clamp(source.readNonNegativeInt("pollingInterval", 0), 1, 3600);
            spec.put("pollingInterval", seconds + "s");
            if (seconds > 2 * HPA_PERIOD_SECONDS) {
                source.warn("pollingInterval", "now applies to all scaling, not only to scaling from zero");
            }
        }
    }

    private void convertFallback(KedaFieldReader fallback) {
        int replicas = fallback.readNonNegativeInt("replicas", 0);
        long seconds = (long) fallback.readNonNegativeInt("failureThreshold", 3) * HPA_PERIOD_SECONDS;
        String behavior = fallback.readString("behavior", "static");
        if (replicas > 0 && !Set.of("currentReplicas", "currentReplicasIfLower").contains(behavior)) {
            spec.putObject("fallback").put("replicas", replicas).put("after", seconds + "s");
        }
        if (!Set.of("currentReplicas", "currentReplicasIfHigher").contains(behavior)) {
            source.warn("fallback", "never scales down");
        }
    }

    private void convertAdvanced(KedaFieldReader advanced) {
        KedaFieldReader hpa = advanced.readObject("horizontalPodAutoscalerConfig");
        hpa.consume("name"); // there is no HPA
        if (hpa.has("behavior") && hpa.consume("behavior") instanceof ObjectNode behavior) {
            spec.set("behavior", behavior);
            if (behavior.hasNonNull("scaleDown") && spec.path("minReplicas").asInt() == 0) {
                hpa.warn("behavior.scaleDown", "now also applies to scaling to zero");
            }
        } else if (hpa.has("behavior")) {
            hpa.addError("behavior", "must be an object");
        }
        if (advanced.readBoolean("restoreToOriginalReplicaCount", false)) {
            int original = Math.max(
                    1,
                    context.scaledObject
                            .at("/status/originalReplicaCount")
                            .asInt(spec.path("minReplicas").asInt()));
            spec.put("replicasOnDeletion", original);
            advanced.warn(
                    "restoreToOriginalReplicaCount",
                    "becomes replicasOnDeletion: %d. Turn it off before you delete the ScaledObject, or KEDA resets the replica count"
                            .formatted(original));
        }
    }

    private void convertAnnotations(KedaFieldReader annotations) {
        if (annotations.has(KEDA_ANNOTATION_PREFIX + "paused-replicas")) {
            spec.put("paused", true)
                    .put(
                            "pausedReplicas",
                            annotations.readNonNegativeInt(KEDA_ANNOTATION_PREFIX + "paused-replicas", 0));
        } else if (annotations.readBoolean(KEDA_ANNOTATION_PREFIX + "paused", false)) {
            spec.put("paused", true);
        }
        if (annotations.readBoolean(KEDA_ANNOTATION_PREFIX + "paused-scale-in", false)) {
            spec.withObjectProperty("behavior").putObject("scaleDown").put("selectPolicy", "Disabled");
        }
        if (annotations.readBoolean(KEDA_ANNOTATION_PREFIX + "paused-scale-out", false)) {
            spec.withObjectProperty("behavior").putObject("scaleUp").put("selectPolicy", "Disabled");
            annotations.warn(
                    KEDA_ANNOTATION_PREFIX + "paused-scale-out",
                    "activation, schedules and the fallback still scale up");
        }
        if (annotations.readBoolean(KEDA_ANNOTATION_PREFIX + "force-activation", false)) {
            spec.put("minReplicas", Math.max(1, spec.path("minReplicas").asInt()));
        }
    }
}
