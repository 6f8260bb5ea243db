package io.davit.builtin.pods;

import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.SemanticEquality;
import io.davit.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Handles the deprecated AppArmor annotations, which {@code appArmorProfile} replaces. */
final class AppArmor {

    static final String DEPRECATION_WARNING = ": deprecated since v1.30; use the \"appArmorProfile\" field instead";

    private static final String LOCALHOST_PREFIX = "localhost/";
    private static final String PROFILE_FIELD = "appArmorProfile";

    private AppArmor() {}

    /** Converts an annotation value to the equivalent field; returns null if the value is invalid. */
    static @Nullable ObjectNode toProfile(String annotation) {
        return switch (annotation) {
            case "unconfined" -> Json.object().put("type", "Unconfined");
            case "runtime/default" -> Json.object().put("type", "RuntimeDefault");
            default ->
                annotation.startsWith(LOCALHOST_PREFIX)
                                && isValidLocalhostProfile(annotation.substring(LOCALHOST_PREFIX.length()))
                        ? Json.object()
                                .put("type", "Localhost")
                                .put("localhostProfile", annotation.substring(LOCALHOST_PREFIX.length()))
                        : null;
        };
    }

    private static boolean isValidLocalhostProfile(String path) {
        return !path.isEmpty()
                && !PodFieldChecks.hasSurroundingWhitespace(path)
                && path.length() <= SecurityRules.MAX_APP_ARMOR_PROFILE_LENGTH;
    }

    /** Copies the annotations to the fields of containers that have no profile. */
    static void copyAnnotationsToFields(ObjectNode pod) {
        ObjectNode spec = Defaulting.ensureObject(pod, "spec");
        if (spec.path("os").path("name").asString("").equals("windows")) {
            return;
        }
        Field annotations = Field.of(pod).get("metadata").get("annotations");
        for (ObjectNode container : initAndRegularContainers(spec)) {
            Field annotation = annotations.getMapValue(PodAnnotationRules.APP_ARMOR_ANNOTATION_PREFIX
                    + container.path("name").asString(""));
            ObjectNode profile = annotation.isAbsent() ? null : toProfile(annotation.text());
            if (profile != null
                    && !container.path("securityContext").has(PROFILE_FIELD)
                    && !SemanticEquality.equal(
                            profile, spec.path("securityContext").get(PROFILE_FIELD))) {
                Defaulting.ensureObject(container, "securityContext").set(PROFILE_FIELD, profile);
            }
        }
    }

    private static List<ObjectNode> initAndRegularContainers(ObjectNode spec) {
        List<ObjectNode> all = new ArrayList<>(Defaulting.objectsInList(spec, "initContainers"));
        all.addAll(Defaulting.objectsInList(spec, "containers"));
        return all;
    }

    /** Warns about annotations that will be converted to fields, and about those that cannot be. */
    static void addWarnings(Field pod, Consumer<String> warn) {
        Field spec = pod.get("spec");
        if (spec.get("os").get("name").textEquals("windows")) {
            return;
        }
        for (Field container : Containers.all(spec)) {
            Field annotation = pod.get("metadata")
                    .get("annotations")
                    .getMapValue(PodAnnotationRules.APP_ARMOR_ANNOTATION_PREFIX
                            + container.get("name").text());
            if (annotation.isAbsent()
                    || container.get("securityContext").get(PROFILE_FIELD).isPresent()) {
                continue;
            }
            ObjectNode profile = toProfile(annotation.text());
            Field podProfile = spec.get("securityContext").get(PROFILE_FIELD);
            if (profile == null || !SemanticEquality.equal(profile, podProfile.objectOrNull())) {
                warn.accept(annotation.path() + DEPRECATION_WARNING);
            }
        }
    }
}
