package io.davit.backup.content;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Filters resources by names such as {@code deployments.apps}, {@code secrets} or {@code *.example.com}.
 *
 * @param only the included resources; empty for all
 * @param not the excluded resources
 */
public record ResourceFilter(List<String> only, List<String> not) {

    public static ResourceFilter of(@Nullable List<String> only, @Nullable List<String> not) {
        return new ResourceFilter(only == null ? List.of() : only, not == null ? List.of() : not);
    }

    /** @param resource such as {@code deployments.apps} */
    public boolean contain(String resource) {
        return (only.isEmpty() || isExplicitlyIncluded(resource))
                && not.stream().noneMatch(name -> matches(name, resource));
    }

    /** Returns whether the resource is explicitly included by name. */
    public boolean isExplicitlyIncluded(String resource) {
        return only.stream().anyMatch(name -> matches(name, resource));
    }

    public static boolean matches(String name, String resource) {
        return name.startsWith("*.")
                ? resource.indexOf('.') > 0
                        && resource.substring(resource.indexOf('.')).equals(name.substring(1))
                : name.equals(resource);
    }
}
