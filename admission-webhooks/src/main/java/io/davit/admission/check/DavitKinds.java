package io.davit.admission.check;

import io.davit.admission.manifest.Manifest;
import io.davit.admission.manifest.Manifests;
import io.davit.admission.verdict.PolicyException;
import io.davit.admission.verdict.PolicyResources;
import io.davit.model.GroupVersionKind;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Davit's own kinds, which are checked without their CRDs among the files. Loaded on first use. */
final class DavitKinds {

    static final String GROUP = "davit.io";

    private static final Map<GroupVersionKind, ObjectNode> CRDS_BY_KIND =
            Manifests.read("CRDs", io.davit.crds.Manifests.ofAllOperators().getBytes(StandardCharsets.UTF_8)).stream()
                    .map(Manifest::object)
                    .collect(Collectors.toMap(
                            crd -> new GroupVersionKind(
                                    GROUP,
                                    crd.at("/spec/versions/0/name").asString(),
                                    crd.at("/spec/names/kind").asString()),
                            crd -> crd));

    private DavitKinds() {}

    /** Returns the CRD of an operator's kind. */
    static Optional<ObjectNode> findCrd(GroupVersionKind kind) {
        return Optional.ofNullable(CRDS_BY_KIND.get(kind));
    }

    /** Returns the kinds that differ from one only in version or case. */
    static List<GroupVersionKind> findSimilarKinds(GroupVersionKind kind) {
        return Stream.concat(
                        CRDS_BY_KIND.keySet().stream(),
                        Stream.of(PolicyResources.VALIDATING_KIND, PolicyResources.MUTATING_KIND, PolicyException.KIND))
                .filter(each -> each.kind().equalsIgnoreCase(kind.kind()))
                .toList();
    }
}
