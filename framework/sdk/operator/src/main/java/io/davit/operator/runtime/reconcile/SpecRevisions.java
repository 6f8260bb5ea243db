package io.davit.operator.runtime.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.davit.operator.Resources;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Digest;
import io.davit.operator.runtime.api.GoJson;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.OwnershipMetadata;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.client.utils.ApiVersionUtil;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Stores the last accepted spec of each resource in a ControllerRevision. Unlike an annotation, that cannot be forged by
 * those who can edit the resource, to get around admission.
 */
public record SpecRevisions(ApiClient api, OwnershipMetadata ownership) {

    private static final Kind<ControllerRevision> KIND = Kind.of(ControllerRevision.class);
    private static final String CANONICAL = "canonical";

    /** Returns a resource that has only the stored spec. */
    Optional<HasMetadata> load(HasMetadata resource) {
        return latest(list(resource))
                .flatMap(revision -> api.scheme().inVersionOf(resource.getClass(), dataOf(revision)))
                .map(data -> api.value(data, resource.getClass()));
    }

    /** The earlier revisions are deleted even if the new one is rejected, because they would roll the resource back. */
    void store(HasMetadata resource) {
        ObjectNode data = api.tree(resource).retain("apiVersion", "kind", "spec");
        List<ControllerRevision> earlier = list(resource);
        ControllerRevision latest = latest(earlier).orElse(null);
        if (latest != null && Digest.compute(dataOf(latest)) == Digest.compute(data)) {
            keepOnly(latest, earlier, resource);
            return;
        }
        try {
            create(resource, data, latest == null ? 1 : latest.getRevision() + 1, true);
        } finally {
            earlier.forEach(api::delete);
        }
    }

    /** Leaves the stored spec in one revision that the resource owns, and that can be patched. */
    void adopt(HasMetadata resource) {
        List<ControllerRevision> all = list(resource);
        latest(all).ifPresent(latest -> keepOnly(latest, all, resource));
    }

    /** Replaces with orphans those revisions that the garbage collector cannot orphan, because it cannot patch them. */
    void orphan(HasMetadata resource) {
        for (ControllerRevision revision : list(resource)) {
            if (hasOwner(revision) && !isPatchable(revision)) {
                create(resource, dataOf(revision), revision.getRevision(), false);
                api.delete(revision);
            }
        }
    }

    /** The operator may not patch revisions, so it replaces one that needs a change. */
    private void keepOnly(ControllerRevision latest, List<ControllerRevision> all, HasMetadata resource) {
        boolean usable = hasOwner(latest) && isPatchable(latest);
        if (!usable) {
            create(resource, dataOf(latest), latest.getRevision(), true);
        }
        all.stream().filter(each -> !usable || !each.equals(latest)).forEach(api::delete);
    }

    private void create(HasMetadata resource, ObjectNode data, long number, boolean owned) {
        ObjectNode revision = data.objectNode()
                .put("apiVersion", KIND.apiVersion())
                .put("kind", KIND.name())
                .put("revision", number)
                .putRawValue("data", new RawValue(GoJson.write(data)));
        ObjectNode metadata =
                revision.putObject("metadata").put("generateName", Resources.name(resource, "spec") + "-");
        metadata.putObject("labels").put(labelKey(), labelValue(resource));
        metadata.putObject("annotations").put(encodingKey(), CANONICAL);
        if (owned) {
            // Blocking the owner's deletion would need another permission.
            metadata.putArray("ownerReferences")
                    .add(ownership.ownerReferenceTo(resource).put("blockOwnerDeletion", false));
        }
        api.sendIgnoringResponse("POST", path(resource), "application/json", revision);
    }

    /** Returns the resource's own revisions, and those that an orphan deletion or a restore has left without an owner. */
    private List<ControllerRevision> list(HasMetadata resource) {
        String selector = URLEncoder.encode(labelKey() + "=" + labelValue(resource), StandardCharsets.UTF_8);
        return api.list(path(resource) + "?labelSelector=" + selector, ControllerRevision.class).items().stream()
                .filter(revision ->
                        hasOwner(revision) ? ownership.isOwnedBy(revision, resource) : holdsKindOf(resource, revision))
                .toList();
    }

    /** The label is not enough: a StatefulSet's revisions have the labels of its pods, and a user can orphan them. */
    private boolean holdsKindOf(HasMetadata resource, ControllerRevision revision) {
        JsonNode data = api.valueTree(revision.getData());
        return data.path("kind").asText().equals(resource.getKind())
                && Objects.equals(
                        ApiVersionUtil.trimGroupOrNull(data.path("apiVersion").asText()),
                        ApiVersionUtil.trimGroupOrNull(resource.getApiVersion()));
    }

    /** An orphan is older than any revision that the resource owns, whatever its number. */
    private Optional<ControllerRevision> latest(List<ControllerRevision> revisions) {
        return revisions.stream()
                .max(Comparator.comparing(SpecRevisions::hasOwner)
                        .thenComparing(ControllerRevision::getRevision)
                        .thenComparing(this::isPatchable));
    }

    private ObjectNode dataOf(ControllerRevision revision) {
        return (ObjectNode) api.valueTree(revision.getData());
    }

    private static boolean hasOwner(ControllerRevision revision) {
        return !revision.getMetadata().getOwnerReferences().isEmpty();
    }

    /** A response does not show how the data was escaped, so an annotation records that {@link GoJson} wrote it. */
    private boolean isPatchable(ControllerRevision revision) {
        return Annotations.get(revision, encodingKey()).equals(Optional.of(CANONICAL));
    }

    private String encodingKey() {
        return ownership.operatorName() + "/encoding";
    }

    private String path(HasMetadata resource) {
        return KIND.path(Objects.requireNonNullElseGet(resource.getMetadata().getNamespace(), api::namespace));
    }

    private String labelKey() {
        return ownership.operatorName() + "/accepted-spec";
    }

    /** A name may be too long for a label. */
    private String labelValue(HasMetadata resource) {
        return HexFormat.of().toHexDigits(Digest.compute(api.valueTree(Resources.name(resource))));
    }
}
