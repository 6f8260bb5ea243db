package io.davit.admin.snapshot;

import io.davit.admin.history.ResourceNameMatcher;
import io.davit.kinds.ResourceDefinition;
import io.davit.model.GroupVersion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Resolves resource names typed by a user to resource definitions. */
final class ResourceLookup {

    private ResourceLookup() {}

    /** Returns the first match. A plural beats a singular, which beats a short name. */
    static Optional<ResourceDefinition> find(String requested, List<ResourceDefinition> candidates) {
        ResourceNameMatcher matcher = new ResourceNameMatcher(requested);
        return candidates.stream()
                .filter(each -> matcher.matchesGroupVersion(
                        each.groupVersion().group(), each.groupVersion().version()))
                .filter(each -> rank(matcher, each) < ResourceNameMatcher.NO_MATCH_RANK)
                .min(Comparator.comparingInt(each -> rank(matcher, each)));
    }

    private static int rank(ResourceNameMatcher matcher, ResourceDefinition resource) {
        return matcher.rank(
                resource.plural(), resource.singular(), resource.kind().kind(), resource.shortNames());
    }

    /** Returns a definition for each version of a CRD. */
    static List<ResourceDefinition> definitionsFromCrd(ObjectNode crd) {
        JsonNode spec = crd.path("spec");
        JsonNode names = spec.path("names");
        List<String> shortNames = new ArrayList<>();
        names.path("shortNames").forEach(name -> shortNames.add(name.asString("")));
        List<ResourceDefinition> versions = new ArrayList<>();
        for (JsonNode version : spec.path("versions")) {
            GroupVersion group = new GroupVersion(
                    spec.path("group").asString(""), version.path("name").asString(""));
            versions.add(ResourceDefinition.builder(
                            group.kind(names.path("kind").asString("")),
                            names.path("plural").asString(""))
                    .singular(names.path("singular").asString(""))
                    .shortNames(shortNames)
                    .namespaced(spec.path("scope").asString("").equals("Namespaced"))
                    .customResource(true)
                    .build());
        }
        return versions;
    }
}
