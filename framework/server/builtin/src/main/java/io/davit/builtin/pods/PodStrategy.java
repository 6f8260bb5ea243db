package io.davit.builtin.pods;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.kinds.DeletionRules;
import io.davit.kinds.PreCreateWarningStrategy;
import io.davit.kinds.Strategy;
import io.davit.model.error.FieldErrors;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.model.name.Names;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Defaults, validation and graceful deletion for pods. */
final class PodStrategy extends KindStrategy implements DeletionRules, PreCreateWarningStrategy {

    private final Clock clock;

    PodStrategy(Clock clock) {
        super(Names::dns1123Subdomain, Trait.GENERATION);
        this.clock = clock;
    }

    @Override
    public void setDefaults(ObjectNode pod) {
        PodOnlyDefaults.apply(pod);
    }

    @Override
    protected void beforeCreate(ObjectNode pod) {
        Field spec = Field.of(pod).get("spec");
        String quality = pod.path("status").path("qosClass").asString("");
        ObjectNode status = Json.object().put("phase", "Pending");
        status.put("qosClass", quality.isEmpty() ? QosClass.compute(spec) : quality);
        if (spec.get("schedulingGates").size() > 0) {
            status.set("conditions", schedulingGatedConditions());
        }
        pod.set("status", status);
        AlphaFields.dropFromSpec(pod, null);
        AppArmor.copyAnnotationsToFields(pod);
        MatchLabelKeys.mergeIntoSelectors(pod);
    }

    /** Returns the conditions of a pod that has scheduling gates. */
    private ArrayNode schedulingGatedConditions() {
        return Json.array()
                .add(Json.object()
                        .put("type", "PodScheduled")
                        .put("status", "False")
                        .putNull("lastProbeTime")
                        .put(
                                "lastTransitionTime",
                                clock.instant().truncatedTo(ChronoUnit.SECONDS).toString())
                        .put("reason", "SchedulingGated")
                        .put("message", "Scheduling is blocked due to non-empty scheduling gates"));
    }

    @Override
    protected void beforeUpdate(ObjectNode pod, ObjectNode old) {
        Defaulting.copyField("status", pod, old);
        AlphaFields.dropFromSpec(pod, old);
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        Field pod = Field.of(object);
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        validateMetadataAndSpec(pod, Meta.of(object).name(), fieldValidator);
        Field spec = pod.get("spec");
        if (spec.get("ephemeralContainers").size() > 0) {
            fieldValidator.forbidden(spec.get("ephemeralContainers"), "cannot be set on create");
        }
        if (!spec.get("nodeName").text().isEmpty()
                && spec.get("schedulingGates").size() > 0) {
            fieldValidator.forbidden(spec.get("nodeName"), "cannot be set until all schedulingGates have been cleared");
        }
        PodAnnotationRules.validateAnnotationsMatchFields(pod.get("metadata").get("annotations"), spec, fieldValidator);
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        Field pod = Field.of(object);
        validateMetadataAndSpec(pod, Meta.of(object).name(), fieldValidator);
        validateAnnotationUpdate(pod, Field.of(old), fieldValidator);
        PodUpdateRules.validateSpecUpdate(pod.get("spec"), Field.of(old).get("spec"), fieldValidator);
    }

    /** Runs the validation that applies to both create and update. */
    static void validateMetadataAndSpec(Field pod, String name, FieldValidator fieldValidator) {
        Field spec = pod.get("spec");
        PodAnnotationRules.validateAnnotations(pod.get("metadata").get("annotations"), spec, fieldValidator);
        PodSpecRules.validateSpec(spec, true, name, fieldValidator.errors());
        if (spec.get("serviceAccountName").text().isEmpty()) {
            for (Field volume : spec.get("volumes").items()) {
                for (Field source : volume.get("projected").get("sources").items()) {
                    PodFieldChecks.forbidIfSet(
                            source.get("serviceAccountToken"),
                            "must not be specified when serviceAccountName is not set",
                            fieldValidator);
                }
            }
        }
        spec.get("containers")
                .items()
                .forEach(container -> ContainerRules.validateImageWhitespace(container, fieldValidator));
        spec.get("initContainers")
                .items()
                .forEach(container -> ContainerRules.validateImageWhitespace(container, fieldValidator));
    }

    static void validateAnnotationUpdate(Field pod, Field old, FieldValidator fieldValidator) {
        Field annotations = pod.get("metadata").get("annotations");
        PodAnnotationRules.validateAnnotationsUpdate(
                annotations, old.get("metadata").get("annotations"), fieldValidator);
        PodAnnotationRules.validateAnnotations(annotations, pod.get("spec"), fieldValidator);
    }

    @Override
    public void warnBeforeCreate(ObjectNode pod, Consumer<String> warn) {
        AppArmor.addWarnings(Field.of(pod), warn);
    }

    /** Warns only on create, because most pod updates come from kubelets and not from users. */
    @Override
    public void addWarnings(ObjectNode pod, @Nullable ObjectNode old, Consumer<String> warn) {
        if (old == null) {
            List<String> problems = Names.dns1123Label(Meta.of(pod).name());
            if (!problems.isEmpty()) {
                warn.accept(
                        "metadata.name: this is used in the Pod's hostname, which can result in surprising behavior; a DNS"
                                + " label is recommended: [" + String.join(" ", problems) + "]");
            }
            PodWarnings.addPodWarnings(Field.of(pod), warn);
        }
    }

    @Override
    public @Nullable Long gracePeriodSeconds(ObjectNode object, @Nullable Long requested) {
        Field pod = Field.of(object);
        Field specified = pod.get("spec").get("terminationGracePeriodSeconds");
        long seconds = requested != null ? requested : specified.longValue();
        String phase = pod.get("status").get("phase").text();
        boolean isNotRunning =
                pod.get("spec").get("nodeName").text().isEmpty() || phase.equals("Succeeded") || phase.equals("Failed");
        if (isNotRunning) {
            return 0L;
        }
        return seconds < 0 ? 1L : seconds;
    }

    @Override
    public @Nullable Strategy subresource(String name) {
        return switch (name) {
            case "status" -> new PodSubresourceStrategy(this, new PodStatusSubresource());
            case "ephemeralcontainers" -> new PodSubresourceStrategy(this, new EphemeralContainersSubresource());
            case "resize" -> new PodSubresourceStrategy(this, new ResizeSubresource());
            default -> null;
        };
    }
}
