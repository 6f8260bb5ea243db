package io.davit.builtin.pods;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.error.FieldErrors;

/** Validates the pod template of a workload. */
public final class PodTemplateRules {

    private PodTemplateRules() {}

    public static void validateTemplate(Field template, FieldErrors errors) {
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        Field metadata = template.get("metadata");
        Field spec = template.get("spec");
        validateMetadata(template, fieldValidator);
        PodSpecRules.validateSpec(spec, false, "", errors);
        PodAnnotationRules.validateAnnotationsMatchFields(metadata.get("annotations"), spec, fieldValidator);
        if (spec.get("ephemeralContainers").size() > 0) {
            fieldValidator.forbidden(
                    spec.get("ephemeralContainers"), "ephemeral containers not allowed in pod template");
        }
    }

    /** Validates the template's labels and annotations. As in Kubernetes, error paths omit {@code metadata}. */
    public static void validateMetadata(Field template, FieldValidator fieldValidator) {
        Field metadata = template.get("metadata");
        fieldValidator.validateLabels(
                metadata.get("labels").withPath(template.get("labels").path()));
        Field annotations =
                metadata.get("annotations").withPath(template.get("annotations").path());
        TemplateMetadata.validateAnnotations(annotations, fieldValidator);
        PodAnnotationRules.validateAnnotations(annotations, template.get("spec"), fieldValidator);
    }

    /**
     * Requires {@code restartPolicy: Always} and no {@code activeDeadlineSeconds}, for long-running workloads. {@code
     * kind} appears in the message.
     */
    public static void validateRestartPolicyAlways(Field template, String kind, FieldValidator fieldValidator) {
        Field policy = template.get("spec").get("restartPolicy");
        if (!policy.textEquals("Always")) {
            fieldValidator.validateOneOf(policy, "Always");
        }
        Field deadline = template.get("spec").get("activeDeadlineSeconds");
        if (deadline.isPresent()) {
            fieldValidator.forbidden(deadline, "activeDeadlineSeconds in " + kind + " is not Supported");
        }
    }
}
