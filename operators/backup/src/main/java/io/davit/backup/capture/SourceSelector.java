package io.davit.backup.capture;

import io.davit.backup.content.ObjectPath;
import io.davit.backup.content.ResourceFilter;
import io.davit.crds.backup.Backup.Source;
import io.davit.crds.backup.BackupRun.MissingResource;
import io.davit.locations.BackupException;
import io.davit.operator.client.ApiResource;
import io.davit.operator.client.ApiResources;
import io.davit.operator.client.LabelSelectors;
import io.fabric8.kubernetes.api.model.LabelSelector;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Translates a backup source into list requests. */
final class SourceSelector {

    static final String CRDS_RESOURCE = "customresourcedefinitions.apiextensions.k8s.io";
    static final String NAMESPACES_RESOURCE = "namespaces";

    private SourceSelector() {}

    /**
     * @param served all resources that the cluster serves
     */
    static List<ListRequest> toListRequests(Source source, NamespaceScope scope, List<ApiResource> served) {
        ResourceFilter names = ResourceFilter.of(source.resources(), source.excludedResources());
        String labels = formatSelector(source.selector());
        List<ListRequest> requests = new ArrayList<>();
        for (ApiResource resource : served) {
            String name = ObjectPath.resource(resource);
            boolean explicit = names.isExplicitlyIncluded(name);
            if (!resource.supports("list", "get")
                    || names.excluded().stream().anyMatch(exclusion -> ResourceFilter.matches(exclusion, name))) {
                continue;
            }
            if (!source.cluster() && name.equals(NAMESPACES_RESOURCE)) {
                if (scope.isClusterWide()) {
                    requests.add(new ListRequest(resource, null, "", null, false, scope));
                } else {
                    scope.explicitNames()
                            .forEach(namespace -> requests.add(new ListRequest(resource, null, "", namespace, false)));
                }
            } else if (explicit
                    || (names.included().isEmpty()
                            && resource.supports("create")
                            && !DefaultExclusions.excludesResource(name))) {
                String selected = explicit ? labels : joinSelectors(labels, DefaultExclusions.labelSelector(name));
                if (source.cluster() || (scope.isClusterWide() && resource.namespaced())) {
                    requests.add(new ListRequest(
                            resource, null, selected, null, explicit, scope.isAllNamespaces() ? null : scope));
                } else if (resource.namespaced()) {
                    scope.explicitNames()
                            .forEach(namespace ->
                                    requests.add(new ListRequest(resource, namespace, selected, null, explicit)));
                }
            }
        }
        return requests;
    }

    /** Returns the source's API groups that cannot be discovered because their extension API server is unavailable. */
    static List<MissingResource> unavailableGroups(Source source, ApiResources discovery) {
        ResourceFilter names = ResourceFilter.of(source.resources(), source.excludedResources());
        List<MissingResource> missing = new ArrayList<>();
        for (String version : discovery.failed().keySet()) {
            String group = groupOf(version);
            boolean discovered =
                    discovery.resources().stream().anyMatch(each -> each.group().equals(group));
            boolean desired = names.includes("*." + group)
                    || names.included().stream().anyMatch(name -> isInGroup(name, group) && names.includes(name));
            if (!discovered && desired && !DefaultExclusions.excludesGroup(group)) {
                missing.add(new MissingResource(
                        "*." + group, "%s cannot be discovered: check its APIService".formatted(version)));
            }
        }
        return missing;
    }

    private static String groupOf(String groupVersion) {
        return groupVersion.substring(0, groupVersion.indexOf('/'));
    }

    private static boolean isInGroup(String name, String group) {
        return ResourceFilter.matches("*." + group, name);
    }

    /** Rejects unknown resources, except in API groups that cannot be discovered. */
    static void rejectUnknownResources(Source source, ApiResources discovery) {
        List<String> unknown = ResourceFilter.of(source.resources(), null).included().stream()
                .filter(name -> discovery.resources().stream()
                        .noneMatch(resource -> ResourceFilter.matches(name, ObjectPath.resource(resource))))
                .filter(name -> unavailableGroups(source, discovery).stream()
                        .noneMatch(missing -> ResourceFilter.matches(missing.resource(), name)))
                .toList();
        if (!unknown.isEmpty()) {
            throw new BackupException(
                    "UnknownResource",
                    "the cluster has no resource " + String.join(", ", unknown)
                            + ": resource names include their group, such as deployments.apps or secrets");
        }
    }

    private static String formatSelector(@Nullable LabelSelector selector) {
        return selector == null ? "" : LabelSelectors.format(selector);
    }

    private static String joinSelectors(String first, String second) {
        return Stream.of(first, second).filter(each -> !each.isEmpty()).collect(Collectors.joining(","));
    }
}
