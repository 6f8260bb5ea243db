package io.davit.registry.policy;

import io.davit.cel.Type;
import io.davit.kinds.ResourceDefinition;
import io.davit.kinds.type.BuiltInSchemas;
import io.davit.kinds.type.TypeTable;
import io.davit.model.GroupVersionKind;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.ServedVersion;
import io.davit.schema.Schema;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * Selects the kinds against which a policy's expressions are type-checked: those that its rules name, at most ten per
 * rule. Wildcard groups, versions and resources are skipped, as are subresources.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/validating-admission-policy/#type-checking">Type
 *     checking</a>
 */
final class TypeCheckKindResolver {

    private static final int MAX_KINDS = 10;
    private static final Comparator<GroupVersionKind> KIND_ORDER = Comparator.comparing(GroupVersionKind::group)
            .thenComparing(GroupVersionKind::version)
            .thenComparing(GroupVersionKind::kind);

    private final Collection<ServedVersion> servedVersions;
    private final SortedMap<GroupVersionKind, ResourceDefinition> kinds = new TreeMap<>(KIND_ORDER);

    private TypeCheckKindResolver(Collection<ServedVersion> servedVersions) {
        this.servedVersions = servedVersions;
    }

    /** Returns the kinds, sorted by group, version and name. */
    static List<ResourceDefinition> resolve(JsonNode matchConstraints, Catalog catalog) {
        TypeCheckKindResolver kinds = new TypeCheckKindResolver(catalog.all());
        for (JsonNode rule : matchConstraints.path("resourceRules")) {
            // a rule that reaches the limit ends the search, skipping later rules
            if (kinds.addKindsOfRule(rule) == MAX_KINDS) {
                break;
            }
        }
        return List.copyOf(kinds.kinds.values());
    }

    private int addKindsOfRule(JsonNode rule) {
        List<String> groups = toSortedStrings(rule.path("apiGroups"));
        List<String> versions = toSortedStrings(rule.path("apiVersions"));
        if (hasWildcard(groups) || hasWildcard(versions)) {
            return 0;
        }
        List<String> resources = toSortedStrings(rule.path("resources")).stream()
                .filter(each -> !each.contains("*") && !each.contains("/"))
                .toList();
        int count = 0;
        for (String group : groups) {
            for (String version : versions) {
                for (String resource : resources) {
                    for (ResourceDefinition each : findMatchingResources(group, version, resource)) {
                        kinds.put(each.kind(), each);
                        count++;
                        if (count == MAX_KINDS) {
                            return count;
                        }
                    }
                }
            }
        }
        return count;
    }

    /** The empty core group matches any group here, so {@code v1} {@code events} matches two groups. */
    private List<ResourceDefinition> findMatchingResources(String group, String version, String resource) {
        String name = resource.toLowerCase(Locale.ROOT);
        return servedVersions.stream()
                .map(ServedVersion::definition)
                .filter(each -> group.isEmpty() || each.kind().group().equals(group))
                .filter(each -> each.kind().version().equals(version))
                .filter(each -> each.plural().equals(name) || each.singular().equals(name))
                .toList();
    }

    private static boolean hasWildcard(List<String> names) {
        return names.stream().anyMatch(each -> each.contains("*"));
    }

    private static List<String> toSortedStrings(JsonNode list) {
        List<String> strings = new ArrayList<>();
        list.forEach(each -> strings.add(each.asString("")));
        strings.sort(null);
        return strings;
    }

    /** Uses the kind's OpenAPI schema, which describes metadata in more detail than a CRD does. */
    static Type celType(ResourceDefinition definition, String name) {
        Schema schema = definition.schema();
        Type type = Type.ofResource(schema, name, definition.isCustomResource() ? ObjectMeta.SCHEMA : null);
        // a CRD without a schema is typed as an object with a name
        return type == null
                ? Objects.requireNonNull(
                        Type.ofResource(Schema.builder().type("object").build(), name, null))
                : type;
    }

    private static final class ObjectMeta {
        static final Schema SCHEMA = BuiltInSchemas.schemaFor(
                Objects.requireNonNull(TypeTable.get().findStruct("io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta")));
    }
}
