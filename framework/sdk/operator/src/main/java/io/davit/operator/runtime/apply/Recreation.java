package io.davit.operator.runtime.apply;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.operator.Desired;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.StatusCause;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Decides whether an object whose update was rejected may be deleted and created again, and how. */
final class Recreation {

    /** Kubernetes has no machine-readable reason for an immutable field; these are the wordings of its validation and of CEL rules. */
    private static final Pattern IMMUTABLE_FIELD_MESSAGE_PATTERN = Pattern.compile(
            "immutable|updates to .{1,300} are forbidden|(may not|cannot|can not) (change|be (changed|updated|modified))"
                    + "|may not add or remove containers|can not be unset|self ?== ?oldSelf",
            Pattern.CASE_INSENSITIVE);

    private Recreation() {}

    /** Returns whether a rejected update calls for a recreation. That never replaces a volume, even indirectly. */
    static boolean isCalledFor(
            KubernetesClientException rejection,
            ComponentSettings settings,
            HasMetadata live,
            DeletionPropagation propagation) {
        return settings.recreate()
                && isImmutableFieldError(rejection)
                && !(live instanceof PersistentVolumeClaim || live instanceof PersistentVolume)
                && !(ObjectData.ownsClaims(live) && propagation != DeletionPropagation.ORPHAN);
    }

    /** Returns the field errors of an Invalid response; empty for any other error. */
    static List<StatusCause> invalidFieldCauses(KubernetesClientException rejection) {
        Status status = rejection.getStatus();
        return rejection.getCode() != 422 || status == null || status.getDetails() == null
                ? List.of()
                : status.getDetails().getCauses().stream()
                        .filter(cause -> cause.getField() != null && cause.getMessage() != null)
                        .toList();
    }

    /**
     * Returns whether the rejection is for an immutable field. Other update rules, such as "must not decrease", protect
     * the object, so recreation must not bypass them.
     */
    static boolean isImmutableFieldError(KubernetesClientException rejection) {
        return invalidFieldCauses(rejection).stream()
                .anyMatch(cause -> IMMUTABLE_FIELD_MESSAGE_PATTERN
                        .matcher(cause.getMessage())
                        .find());
    }

    /**
     * Creates the replacement in a dry run. The API server runs validation and admission before it finds that the name is taken.
     *
     * @throws KubernetesClientException if it would reject the replacement
     */
    static void dryRunCreate(ApiClient api, Kind<?> kind, Manifest replacement) {
        dryRunCreate(api, kind, replacement.key().namespace(), replacement.tree());
    }

    static void dryRunCreate(ApiClient api, Kind<?> kind, @Nullable String namespace, JsonNode object) {
        try {
            String path = kind.path(namespace) + "?dryRun=All&fieldValidation=Strict";
            api.sendIgnoringResponse("POST", path, "application/json", object);
        } catch (KubernetesClientException e) {
            if (e.getStatus() == null || !"AlreadyExists".equals(e.getStatus().getReason())) {
                throw e;
            }
        }
    }

    static DeletionPropagation deletionPropagation(
            ComponentSettings settings, JsonNode replacement, JsonNode existing) {
        if (settings.cascade() == Desired.Cascade.FOREGROUND) {
            return DeletionPropagation.FOREGROUND;
        }
        boolean orphan = switch (settings.cascade()) {
            case ORPHAN -> true;
            case BACKGROUND, FOREGROUND -> false;
            case AUTO ->
                existing.path("apiVersion").asText().equals("apps/v1")
                        && existing.path("kind").asText().equals("StatefulSet")
                        && replacement.at("/spec/selector").equals(existing.at("/spec/selector"))
                        && replacement
                                .at("/spec/serviceName")
                                .asText()
                                .equals(existing.at("/spec/serviceName").asText());
        };
        return orphan ? DeletionPropagation.ORPHAN : DeletionPropagation.BACKGROUND;
    }
}
