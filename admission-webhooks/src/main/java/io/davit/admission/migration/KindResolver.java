package io.davit.admission.migration;

import io.davit.admission.manifest.Manifest;
import io.davit.builtin.BuiltInKinds;
import io.davit.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Maps the kinds that other engines match to the resources that admission policies match. */
final class KindResolver {

    static final String ALL = "*";

    private final List<Known> known = new ArrayList<>();
    private final Set<String> builtInGroups;

    private record Known(String group, String kind, String resource, boolean namespaced) {}

    /**
     * What a policy matches.
     *
     * @param resource {@code *} if it is unknown
     * @param kind {@code *} if the resource alone identifies it
     * @param namespaced whether all matching objects are known to be namespaced
     */
    record Target(String group, String version, String resource, String subresource, String kind, boolean namespaced) {

        /** Both engines apply a policy for pods to the addition of ephemeral containers. */
        private List<String> subresources() {
            return isPod() ? List.of("", "ephemeralcontainers") : List.of(subresource);
        }

        boolean isPod() {
            return group.isEmpty() && resource.equals("pods") && subresource.isEmpty();
        }

        ObjectNode rule(List<String> operations) {
            ObjectNode rule = Json.object();
            rule.putArray("apiGroups").add(group);
            rule.putArray("apiVersions").add(version);
            operations.forEach(rule.putArray("operations")::add);
            subresources().stream()
                    .map(each -> each.isEmpty() ? resource : resource + "/" + each)
                    .forEach(rule.putArray("resources")::add);
            return rule;
        }

        /** Returns whether {@link #rule} matches nothing else. */
        boolean isExact() {
            return kind.equals(ALL);
        }

        /** Returns the CEL expression that is true for exactly this target's requests. */
        String condition() {
            return Cel.all(List.of(
                    is("request.resource.group", group),
                    is("request.resource.version", version),
                    is("request.resource.resource", resource),
                    is("request.kind.kind", kind),
                    subresource.equals(ALL) ? Cel.TRUE : Cel.in("request.?subResource.orValue('')", subresources())));
        }

        private static String is(String field, String pattern) {
            return pattern.equals(ALL) ? Cel.TRUE : Cel.matchesAny(field, List.of(pattern));
        }
    }

    /** @param manifests may contain CRDs */
    KindResolver(List<Manifest> manifests) {
        BuiltInKinds.load().all().stream()
                .map(each -> each.definition())
                .forEach(each -> known.add(new Known(
                        each.kind().group(), each.kind().kind(), each.resource().resource(), each.namespaced())));
        builtInGroups = known.stream().map(Known::group).collect(Collectors.toSet());
        for (Manifest each : manifests) {
            if (each.kind().kind().equals("CustomResourceDefinition")) {
                JsonNode spec = each.object().path("spec");
                known.add(new Known(
                        spec.path("group").asString(""),
                        spec.at("/names/kind").asString(""),
                        spec.at("/names/plural").asString(""),
                        spec.path("scope").asString("").equals("Namespaced")));
            }
        }
    }

    /**
     * Returns the targets for a kind, or none if its group is built in and lacks it. A custom kind without its CRD is
     * matched by name among all resources of its group.
     */
    List<Target> resolve(String group, String version, String kind, String subresource) {
        if (List.of(group, version, subresource).stream()
                .anyMatch(each -> Cel.hasWildcard(each) && !each.equals(ALL))) {
            throw new NotConvertibleException("the kind " + kind + " has a partial wildcard in its group or version");
        }
        List<Target> targets = known.stream()
                .filter(each -> each.kind().equals(kind)
                        && (group.equals(ALL) || each.group().equals(group)))
                .map(each -> new Target(each.group(), version, each.resource(), subresource, ALL, each.namespaced()))
                .distinct()
                .toList();
        boolean closed = builtInGroups.contains(group) || (!group.equals(ALL) && !group.contains("."));
        if (!targets.isEmpty() || (closed && !Cel.hasWildcard(kind))) {
            return targets;
        }
        if (!subresource.isEmpty() && !kind.equals(ALL)) {
            throw new NotConvertibleException(
                    "the resource of the kind " + kind + " is unknown; add its CRD to the files");
        }
        if (Set.of("Scale", "Eviction", "Binding", "PodExecOptions", "PodAttachOptions", "PodPortForwardOptions")
                        .contains(kind)
                && group.equals(ALL)) {
            return List.of();
        }
        return List.of(new Target(group, version, ALL, subresource, kind, false));
    }
}
