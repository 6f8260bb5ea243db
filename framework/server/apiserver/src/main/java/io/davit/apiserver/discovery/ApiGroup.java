package io.davit.apiserver.discovery;

import io.davit.kinds.ResourceDefinition;
import io.davit.model.VersionPriority;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A group with its versions, the preferred one first, and the resources of each version.
 *
 * @param staleVersions the versions whose extension server is unavailable, and whose resources are the last known ones
 */
record ApiGroup(
        String name,
        boolean definedByCrds,
        Map<String, List<ResourceDefinition>> resourcesByVersion,
        Set<String> staleVersions) {

    /** The group priority of the APIServices of custom resources. */
    private static final int CRD_GROUP_PRIORITY = 1000;

    /** Returns the built-in groups in the given order, followed by custom resource groups sorted by name. */
    static List<ApiGroup> fromDefinitions(Collection<ResourceDefinition> definitions) {
        Map<String, List<ResourceDefinition>> builtIn = new LinkedHashMap<>();
        Map<String, List<ResourceDefinition>> custom = new TreeMap<>();
        for (ResourceDefinition definition : definitions) {
            if (!definition.isCustomResource()) {
                builtIn.computeIfAbsent(definition.kind().group(), group -> new ArrayList<>())
                        .add(definition);
            }
        }
        for (ResourceDefinition definition : definitions) {
            String group = definition.kind().group();
            if (definition.isCustomResource()) {
                builtIn.getOrDefault(group, custom.computeIfAbsent(group, name -> new ArrayList<>()))
                        .add(definition);
            }
        }
        List<ApiGroup> groups = new ArrayList<>();
        builtIn.forEach((name, members) -> groups.add(createGroup(name, false, members)));
        custom.forEach((name, members) -> {
            if (!members.isEmpty()) {
                groups.add(createGroup(name, true, members));
            }
        });
        return groups;
    }

    /** Adds the aggregated groups, which are sorted among custom resource groups by priority. */
    static List<ApiGroup> withAggregated(List<ApiGroup> served, Collection<AggregatedVersion> aggregated) {
        if (aggregated.isEmpty()) {
            return served;
        }
        Map<String, ApiGroup> all = new LinkedHashMap<>();
        Map<String, Integer> priorities = new HashMap<>();
        served.forEach(group -> {
            all.put(group.name(), group);
            priorities.put(group.name(), group.definedByCrds() ? CRD_GROUP_PRIORITY : Integer.MAX_VALUE);
        });
        aggregated.stream()
                .sorted(Comparator.comparingInt(AggregatedVersion::versionPriority)
                        .reversed()
                        .thenComparing(each -> each.groupVersion().version(), VersionPriority.BEST_FIRST))
                .forEach(each -> {
                    String name = each.groupVersion().group();
                    priorities.merge(name, each.groupPriority(), Math::max);
                    all.put(
                            name,
                            all.getOrDefault(name, new ApiGroup(name, true, Map.of(), Set.of()))
                                    .withAggregated(each));
                });
        return all.values().stream()
                .sorted(Comparator.comparingInt((ApiGroup group) -> -priorities.getOrDefault(group.name(), 0))
                        .thenComparing(group -> group.definedByCrds() ? group.name() : ""))
                .toList();
    }

    private ApiGroup withAggregated(AggregatedVersion version) {
        String name = version.groupVersion().version();
        Map<String, List<ResourceDefinition>> newVersions = new LinkedHashMap<>(resourcesByVersion);
        newVersions.put(name, version.resources());
        Set<String> newStaleVersions = new HashSet<>(staleVersions);
        if (!version.upToDate()) {
            newStaleVersions.add(name);
        }
        return new ApiGroup(this.name, definedByCrds, newVersions, newStaleVersions);
    }

    String preferredVersion() {
        return resourcesByVersion.keySet().iterator().next();
    }

    /** Returns a resource in the most preferred version that serves it. */
    ResourceDefinition findInPreferredVersion(ResourceDefinition definition) {
        for (List<ResourceDefinition> members : resourcesByVersion.values()) {
            for (ResourceDefinition member : members) {
                if (member.plural().equals(definition.plural())) {
                    return member;
                }
            }
        }
        return definition;
    }

    private static ApiGroup createGroup(String name, boolean custom, List<ResourceDefinition> members) {
        Map<String, List<ResourceDefinition>> versions =
                custom ? new TreeMap<>(VersionPriority.BEST_FIRST) : new LinkedHashMap<>();
        for (ResourceDefinition member : members) {
            List<ResourceDefinition> resources =
                    versions.computeIfAbsent(member.kind().version(), version -> new ArrayList<>());
            // a resource without verbs has a broken CRD, so only its group is listed
            if (!member.verbs().isEmpty()) {
                resources.add(member);
            }
        }
        versions.values().forEach(list -> list.sort(Comparator.comparing(ResourceDefinition::plural)));
        return new ApiGroup(name, custom, versions, Set.of());
    }
}
