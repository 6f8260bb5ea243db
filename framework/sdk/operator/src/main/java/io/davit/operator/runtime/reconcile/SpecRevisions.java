package io.davit.operator.runtime.reconcile;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.Resources;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Digest;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.OwnershipMetadata;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Stores the last accepted spec of each resource in a ControllerRevision. Unlike an annotation, that cannot be forged by
 * those who can edit the resource, to get around admission.
 */
record SpecRevisions(ApiClient api, OwnershipMetadata ownership) {

    private static final Kind<ControllerRevision> KIND = Kind.of(ControllerRevision.class);

    /** Returns a resource that has only the stored spec. */
    Optional<HasMetadata> load(HasMetadata resource) {
        return latest(list(resource))
                .map(revision -> api.valueTree(revision.getData()))
                .flatMap(data -> api.scheme().inVersionOf(resource.getClass(), (ObjectNode) data))
                .map(data -> api.value(data, resource.getClass()));
    }

    /** The earlier revisions are deleted even if the new one is rejected, because they would roll the resource back. */
    void store(HasMetadata resource) {
        ObjectNode data = api.tree(resource).retain("apiVersion", "kind", "spec");
        List<ControllerRevision> earlier = new ArrayList<>(list(resource));
        ControllerRevision latest = latest(earlier).orElse(null);
        try {
            if (latest != null && Digest.compute(api.valueTree(latest.getData())) == Digest.compute(data)) {
                earlier.remove(latest);
            } else {
                create(resource, data, latest == null ? 1 : latest.getRevision() + 1);
            }
        } finally {
            earlier.forEach(api::delete);
        }
    }

    private void create(HasMetadata resource, ObjectNode data, long number) {
        ObjectNode revision = data.objectNode()
                .put("apiVersion", KIND.apiVersion())
                .put("kind", KIND.name())
                .put("revision", number);
        revision.set("data", data);
        ObjectNode metadata =
                revision.putObject("metadata").put("generateName", Resources.name(resource, "spec") + "-");
        metadata.putObject("labels").put(labelKey(), labelValue(resource));
        // Blocking the owner's deletion would need another permission.
        metadata.putArray("ownerReferences")
                .add(ownership.ownerReferenceTo(resource).put("blockOwnerDeletion", false));
        api.sendIgnoringResponse("POST", path(resource), "application/json", revision);
    }

    private List<ControllerRevision> list(HasMetadata resource) {
        String selector = URLEncoder.encode(labelKey() + "=" + labelValue(resource), StandardCharsets.UTF_8);
        return api.list(path(resource) + "?labelSelector=" + selector, ControllerRevision.class).items().stream()
                .filter(revision -> ownership.isOwnedBy(revision, resource))
                .toList();
    }

    private static Optional<ControllerRevision> latest(List<ControllerRevision> revisions) {
        return revisions.stream().max(Comparator.comparing(ControllerRevision::getRevision));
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
