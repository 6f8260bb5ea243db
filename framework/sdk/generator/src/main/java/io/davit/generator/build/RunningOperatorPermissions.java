package io.davit.generator.build;

import io.davit.generator.josdk.Reconcilers;
import io.davit.generator.rbac.Permission;
import io.davit.generator.rbac.RbacGenerator;
import io.davit.operator.Operator;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Computes the permissions of an application when only some of its operators run, as in a test: those that its chart
 * grants, minus those that only the other operators need.
 */
public final class RunningOperatorPermissions {

    private static final Map<Path, List<Class<?>>> CLASS_CACHE = new ConcurrentHashMap<>();

    private RunningOperatorPermissions() {}

    /**
     * Returns the permissions unmerged, each with a single reason.
     *
     * @param running the operators and reconcilers; other classes in the same directories and JARs may add permissions
     *     with {@code @RbacRule}
     */
    public static List<Permission> collect(Collection<? extends Class<?>> running) {
        Set<Class<?>> classes = new LinkedHashSet<>(running);
        running.stream()
                .flatMap(type -> findCodeLocation(type).stream()
                        .flatMap(location -> scanClasses(location, type.getClassLoader())))
                .filter(type -> !isOperator(type))
                .forEach(classes::add);
        return RbacGenerator.unmergedRules(classes, warning -> {});
    }

    private static boolean isOperator(Class<?> type) {
        return type.isAnnotationPresent(Operator.class)
                || Reconcilers.primaryResourceType(type).isPresent()
                || isControllerComponent(type);
    }

    /** A controller from a {@code @Bean} method may run without its class being known, so its rules always apply. */
    private static boolean isControllerComponent(Class<?> type) {
        return Stream.of(type.getInterfaces())
                        .anyMatch(each -> each.getName().equals("io.davit.operator.controller.Controller"))
                && Stream.of(type.getAnnotations())
                        .anyMatch(each ->
                                each.annotationType().getName().equals("org.springframework.stereotype.Component"));
    }

    private static Stream<Class<?>> scanClasses(Path location, ClassLoader loader) {
        return CLASS_CACHE
                .computeIfAbsent(location, ignored -> ClassFinder.scanLibraries(List.of(location), loader))
                .stream();
    }

    private static Optional<Path> findCodeLocation(Class<?> type) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        URL url = source == null ? null : source.getLocation();
        try {
            return url == null || !url.getProtocol().equals("file")
                    ? Optional.empty()
                    : Optional.of(Path.of(url.toURI()));
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }
}
