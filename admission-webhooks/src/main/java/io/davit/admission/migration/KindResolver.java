package io.davit.admission.migration;

import io.davit.admission.manifest.Manifest;
import io.davit.admission.migration.JsonShape.Kind;
import io.davit.builtin.BuiltInKinds;
import io.davit.kinds.ResourceDefinition;
import io.davit.kinds.Subresource;
import io.davit.kinds.type.StructType;
import io.davit.kinds.type.TypeTable;
import io.davit.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Maps the kinds that other engines match to the resources that admission policies match. */
final class KindResolver {

    static final String WILDCARD = "*";

    private static final JsonShape SUBRESOURCE_SHAPE = JsonShape.of(Kind.MAP, _ -> JsonShape.UNKNOWN);

    private final List<KindMapping> kindMappings = new ArrayList<>();
    private final Set<String> builtInGroups;

    /** @param shapeBySubresource returns the shape of a subresource, or of the resource for the empty string */
    private record KindMapping(
            String group,
            String version,
            String kind,
            String resource,
            boolean namespaced,
            Function<String, JsonShape> shapeBySubresource) {}

    /** A resource that a policy reads. */
    record LookupResource(String apiVersion, String kind, String resource, boolean namespaced, JsonShape shape) {}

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

        ObjectNode toResourceRule(List<String> operations) {
            ObjectNode rule = Json.object();
            rule.putArray("apiGroups").add(group);
            rule.putArray("apiVersions").add(version);
            operations.forEach(rule.putArray("operations")::add);
            subresources().stream()
                    .map(each -> each.isEmpty() ? resource : resource + "/" + each)
                    .forEach(rule.putArray("resources")::add);
            return rule;
        }

        /** Returns whether {@link #toResourceRule} matches nothing else. */
        boolean isExact() {
            return kind.equals(WILDCARD);
        }

        /** Returns the CEL expression that is true for exactly this target's requests. */
        String matchExpr() {
            return Cel.all(List.of(
                    fieldMatchesExpr("request.resource.group", group),
                    fieldMatchesExpr("request.resource.version", version),
                    fieldMatchesExpr("request.resource.resource", resource),
                    fieldMatchesExpr("request.kind.kind", kind),
                    subresource.equals(WILDCARD)
                            ? Cel.TRUE
                            : Cel.in("request.?subResource.orValue('')", subresources())));
        }

        private static String fieldMatchesExpr(String field, String pattern) {
            return pattern.equals(WILDCARD) ? Cel.TRUE : Wildcards.matchesAnyExpr(field, List.of(pattern));
        }
    }

    /** @param manifests may contain CRDs */
    KindResolver(List<Manifest> manifests) {
        BuiltInKinds.load().all().stream()
                .map(each -> each.definition())
                .forEach(each -> kindMappings.add(new KindMapping(
                        each.kind().group(),
                        each.kind().version(),
                        each.kind().kind(),
                        each.resource().resource(),
                        each.namespaced(),
                        subresource -> builtInShape(each, subresource))));
        builtInGroups = kindMappings.stream().map(KindMapping::group).collect(Collectors.toSet());
        for (Manifest each : manifests) {
            if (each.kind().kind().equals("CustomResourceDefinition")) {
                JsonNode spec = each.object().path("spec");
                JsonShape shape = spec.path("versions")
                        .valueStream()
                        .map(version -> SchemaShapes.ofCustom(version.at("/schema/openAPIV3Schema")))
                        .reduce(JsonShape::or)
                        .orElseGet(SchemaShapes::ofAnyResource);
                kindMappings.add(new KindMapping(
                        spec.path("group").asString(""),
                        WILDCARD,
                        spec.at("/names/kind").asString(""),
                        spec.at("/names/plural").asString(""),
                        spec.path("scope").asString("").equals("Namespaced"),
                        subresource -> subresource.matches("|status") ? shape : SUBRESOURCE_SHAPE));
            }
        }
    }

    private static JsonShape builtInShape(ResourceDefinition definition, String name) {
        Subresource subresource = definition.subresource(name);
        StructType type = TypeTable.get().findByKind(subresource == null ? definition.kind() : subresource.kind());
        return type == null || (subresource == null && !name.isEmpty())
                ? SUBRESOURCE_SHAPE
                : SchemaShapes.ofBuiltIn(type);
    }

    private JsonShape unknownShape(Target target) {
        return isCustom(target) ? SchemaShapes.ofCustom(Json.object()) : SchemaShapes.ofAnyResource();
    }

    private Stream<KindMapping> findMappings(String group, String version, String resource) {
        return kindMappings.stream()
                .filter(each -> each.group().equals(group)
                        && each.resource().equals(resource)
                        && (version.equals(WILDCARD)
                                || each.version().equals(WILDCARD)
                                || each.version().equals(version)));
    }

    JsonShape shapeOf(Target target) {
        return findMappings(target.group(), target.version(), target.resource())
                .map(each -> each.shapeBySubresource().apply(target.subresource()))
                .reduce(JsonShape::or)
                .orElseGet(() -> target.subresource().isEmpty() ? unknownShape(target) : SUBRESOURCE_SHAPE);
    }

    /** Returns whether a target matches only custom resources. */
    boolean isCustom(Target target) {
        return target.group().equals(WILDCARD)
                ? !Wildcards.containsWildcard(target.kind())
                : !builtInGroups.contains(target.group());
    }

    LookupResource lookupResource(String apiVersion, String resource) {
        int slash = apiVersion.indexOf('/');
        return findMappings(apiVersion.substring(0, Math.max(slash, 0)), apiVersion.substring(slash + 1), resource)
                .findFirst()
                .map(each -> new LookupResource(
                        apiVersion,
                        each.kind(),
                        resource,
                        each.namespaced(),
                        each.shapeBySubresource().apply("")))
                .orElseThrow(() -> new NotConvertibleException("it reads " + resource + " of " + apiVersion
                        + ", whose kind is unknown; add the CRD to the files"));
    }

    /**
     * Returns the targets for a kind, or none if its group is built in and lacks it. A custom kind without its CRD is
     * matched by name among all resources of its group.
     */
    List<Target> resolve(String group, String version, String kind, String subresource) {
        if (List.of(group, version, subresource).stream()
                .anyMatch(each -> Wildcards.containsWildcard(each) && !each.equals(WILDCARD))) {
            throw new NotConvertibleException("the kind " + kind + " has a partial wildcard in its group or version");
        }
        List<Target> targets = kindMappings.stream()
                .filter(each -> each.kind().equals(kind)
                        && (group.equals(WILDCARD) || each.group().equals(group)))
                .map(each ->
                        new Target(each.group(), version, each.resource(), subresource, WILDCARD, each.namespaced()))
                .distinct()
                .toList();
        boolean closed = builtInGroups.contains(group) || (!group.equals(WILDCARD) && !group.contains("."));
        if (!targets.isEmpty() || (closed && !Wildcards.containsWildcard(kind))) {
            return targets;
        }
        if (!subresource.isEmpty() && !kind.equals(WILDCARD)) {
            throw new NotConvertibleException(
                    "the resource of the kind " + kind + " is unknown; add its CRD to the files");
        }
        if (Set.of("Scale", "Eviction", "Binding", "PodExecOptions", "PodAttachOptions", "PodPortForwardOptions")
                        .contains(kind)
                && group.equals(WILDCARD)) {
            return List.of();
        }
        return List.of(new Target(group, version, WILDCARD, subresource, kind, false));
    }
}
