package io.davit.crds.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import org.jspecify.annotations.Nullable;

/**
 * A patch that a {@link Restore} applies to objects before it writes them.
 *
 * @see <a href="https://kubectl.docs.kubernetes.io/references/kustomize/kustomization/patches/">Patches in
 *     Kustomize</a>
 */
public record RestorePatch(
        @NotNull
        @JsonPropertyDescription("Selects objects as they are in the backup. An object must match all the fields that"
                + " are set. If the Restore has namespaces, Namespace objects never match.")
        Target target,

        @NotBlank
        @JsonPropertyDescription("The patch, in YAML or JSON. It must not change an object's apiVersion, kind,"
                + " namespace, name or UID. A JSON patch skips the objects for which a test operation fails.")
        String patch,

        @JsonPropertyDescription("The type of the patch. Defaults to JSON for a list of operations, and otherwise to"
                + " Strategic for built-in kinds and Merge for others.")
        @Nullable
        Type type) {

    /** The patch types of {@code kubectl patch}. */
    public enum Type {
        JSON,
        Merge,
        Strategic
    }

    /** Selects the objects to patch. */
    public record Target(
            @JsonPropertyDescription("The API group, such as apps.") @Nullable
            String group,

            @JsonPropertyDescription("The API version, such as v1.") @Nullable
            String version,

            @JsonPropertyDescription("The kind, such as Deployment.") @Nullable
            String kind,

            @JsonPropertyDescription("A regular expression (RE2) that matches the entire namespace.") @Nullable
            String namespace,

            @JsonPropertyDescription("A regular expression (RE2) that matches the entire name.") @Nullable
            String name,

            @JsonPropertyDescription("A label selector, such as app=web,tier!=cache.") @Nullable
            String labelSelector,

            @JsonPropertyDescription("A selector for annotations, in the format of labelSelector.") @Nullable
            String annotationSelector) {}
}
