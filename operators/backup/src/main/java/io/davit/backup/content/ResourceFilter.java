package io.davit.backup.content;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Filters resources by names such as {@code deployments.apps}, {@code secrets} or {@code *.example.com}.
 *
 * @param included the included resources; empty for all
 * @param excluded the excluded resources
 */
public record ResourceFilter(List<String> included, List<String> excluded) {

    public static ResourceFilter of(@Nullable List<String> includedNames, @Nullable List<String> excludedNames) {
        return new ResourceFilter(
                includedNames == null ? List.of() : includedNames, excludedNames == null ? List.of() : excludedNames);
    }

    /** @param resource such as {@code deployments.apps} */
    public boolean includes(String resource) {
        return (included.isEmpty() || isExplicitlyIncluded(resource))
                && excluded.stream().noneMatch(name -> matches(name, resource));
    }

    /** Returns whether the resource is explicitly included by name. */
    public boolean isExplicitlyIncluded(String resource) {
        return included.stream().anyMatch(name -> matches(name, resource));
    }

    public static boolean matches(String name, String resource) {
        return name.startsWith("*.")
                ? resource.indexOf('.') > 0
                        && resource.substring(resource.indexOf('.')).equals(name.substring(1))
                : name.equals(resource);
    }
}
