package io.davit.builtin.pods;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;

/** Validates the pod annotations that Kubernetes interprets, such as those for seccomp profiles. */
final class PodAnnotationRules {

    static final String MIRROR_POD_ANNOTATION = "kubernetes.io/config.mirror";
    static final String APP_ARMOR_ANNOTATION_PREFIX = "container.apparmor.security.beta.kubernetes.io/";
    static final String SECCOMP_POD_ANNOTATION = "seccomp.security.alpha.kubernetes.io/pod";
    static final String SECCOMP_CONTAINER_ANNOTATION_PREFIX = "container.seccomp.security.alpha.kubernetes.io/";

    private static final String DELETION_COST_ANNOTATION = "controller.kubernetes.io/pod-deletion-cost";

    private PodAnnotationRules() {}

    static void validateAnnotations(Field annotations, Field spec, FieldValidator fieldValidator) {
        Field mirror = annotations.getMapValue(MIRROR_POD_ANNOTATION);
        if (mirror.isPresent() && spec.get("nodeName").text().isEmpty()) {
            fieldValidator.invalid(mirror, "must set spec.nodeName if mirror pod annotation is set");
        }
        Field cost = annotations.getMapValue(DELETION_COST_ANNOTATION);
        if (cost.isPresent() && !isValidDeletionCost(cost.text())) {
            fieldValidator.invalid(cost, "must be a 32bit integer");
        }
        Field ofPod = annotations.get(SECCOMP_POD_ANNOTATION);
        if (ofPod.isPresent()) {
            validateSeccomp(ofPod, ofPod.text(), fieldValidator);
        }
        for (Field.Entry annotation : annotations.entries()) {
            if (annotation.key().startsWith(SECCOMP_CONTAINER_ANNOTATION_PREFIX)) {
                validateSeccomp(
                        annotations.get(annotation.key()), annotation.value().text(), fieldValidator);
            }
        }
        for (Field.Entry annotation : annotations.entries()) {
            if (annotation.key().startsWith(APP_ARMOR_ANNOTATION_PREFIX)) {
                validateAppArmor(annotation, spec, fieldValidator);
            }
        }
    }

    private static boolean isValidDeletionCost(String text) {
        // Kubernetes rejects a plus sign and leading zeros, so that each number has only one form.
        if (!text.equals("0") && !text.matches("-?[1-9][0-9]*")) {
            return text.isEmpty();
        }
        try {
            Integer.parseInt(text);
            return true;
        } catch (NumberFormatException tooLarge) {
            return false;
        }
    }

    private static void validateSeccomp(Field field, String profile, FieldValidator fieldValidator) {
        if (profile.startsWith("localhost/")) {
            PodFieldChecks.validateRelativePath(field, profile.substring("localhost/".length()), fieldValidator);
        } else if (!profile.equals("runtime/default")
                && !profile.equals("docker/default")
                && !profile.equals("unconfined")) {
            fieldValidator.errors().invalid(field.path(), profile, "must be a valid seccomp profile");
        }
    }

    private static void validateAppArmor(Field.Entry annotation, Field spec, FieldValidator fieldValidator) {
        String container = annotation.key().substring(APP_ARMOR_ANNOTATION_PREFIX.length());
        String profile = annotation.value().text();
        boolean containerExists =
                Containers.all(spec).stream().anyMatch(each -> each.get("name").textEquals(container));
        if (!containerExists) {
            fieldValidator.errors().invalid(annotation.value().path(), container, "container not found");
        }
        boolean valid = profile.isEmpty()
                || profile.equals("runtime/default")
                || profile.equals("unconfined")
                || profile.startsWith("localhost/");
        if (!valid) {
            fieldValidator
                    .errors()
                    .invalid(annotation.value().path(), profile, "invalid AppArmor profile name: \"" + profile + "\"");
        }
    }

    /** Checks that annotations agree with their equivalent fields. */
    static void validateAnnotationsMatchFields(Field annotations, Field spec, FieldValidator fieldValidator) {
        validateAnnotationMatchesProfile(
                annotations.getMapValue(SECCOMP_POD_ANNOTATION),
                spec.get("securityContext").get("seccompProfile"),
                "seccomp",
                fieldValidator);
        for (Field container : Containers.all(spec)) {
            validateAnnotationMatchesProfile(
                    annotations.getMapValue(SECCOMP_CONTAINER_ANNOTATION_PREFIX
                            + container.get("name").text()),
                    container.get("securityContext").get("seccompProfile"),
                    "seccomp",
                    fieldValidator);
        }
        if (spec.get("os").get("name").textEquals("windows")) {
            return;
        }
        Field ofPod = spec.get("securityContext").get("appArmorProfile");
        for (Field container : Containers.all(spec)) {
            Field containerProfile = container.get("securityContext").get("appArmorProfile");
            validateAnnotationMatchesProfile(
                    annotations.getMapValue(
                            APP_ARMOR_ANNOTATION_PREFIX + container.get("name").text()),
                    containerProfile.isPresent() ? containerProfile : ofPod.withPath(containerProfile.path()),
                    "apparmor",
                    fieldValidator);
        }
    }

    private static void validateAnnotationMatchesProfile(
            Field annotation, Field profile, String description, FieldValidator fieldValidator) {
        if (annotation.isAbsent() || profile.isAbsent()) {
            return;
        }
        String text = annotation.text();
        String type = description + " type in annotation and field must match";
        switch (profile.get("type").text()) {
            case "Unconfined" -> {
                if (!text.equals("unconfined")) {
                    fieldValidator.forbidden(profile.get("type"), type);
                }
            }
            case "RuntimeDefault" -> {
                boolean docker = description.equals("seccomp") && text.equals("docker/default");
                if (!text.equals("runtime/default") && !docker) {
                    fieldValidator.forbidden(profile.get("type"), type);
                }
            }
            case "Localhost" -> {
                if (!text.startsWith("localhost/")) {
                    fieldValidator.forbidden(profile.get("type"), type);
                } else if (!text.substring("localhost/".length())
                        .equals(profile.get("localhostProfile").text())) {
                    fieldValidator.forbidden(
                            profile.get("localhostProfile"),
                            description + " profile in annotation and field must match");
                }
            }
            default -> {
                // An invalid type is reported elsewhere.
            }
        }
    }

    /** Rejects adding, changing or removing immutable annotations. */
    static void validateAnnotationsUpdate(Field annotations, Field old, FieldValidator fieldValidator) {
        for (Field.Entry before : old.entries()) {
            Field now = annotations.getMapValue(before.key());
            if (now.isPresent() && now.text().equals(before.value().text())) {
                continue;
            }
            if (before.key().startsWith(APP_ARMOR_ANNOTATION_PREFIX)) {
                fieldValidator.forbidden(now, "may not remove or update AppArmor annotations");
            }
            if (before.key().equals(MIRROR_POD_ANNOTATION)) {
                fieldValidator.forbidden(now, "may not remove or update mirror pod annotation");
            }
        }
        for (Field.Entry added : annotations.entries()) {
            if (old.getMapValue(added.key()).isPresent()) {
                continue;
            }
            if (added.key().startsWith(APP_ARMOR_ANNOTATION_PREFIX)) {
                fieldValidator.forbidden(added.value(), "may not add AppArmor annotations");
            }
            if (added.key().equals(MIRROR_POD_ANNOTATION)) {
                fieldValidator.forbidden(added.value(), "may not add mirror pod annotation");
            }
        }
    }
}
