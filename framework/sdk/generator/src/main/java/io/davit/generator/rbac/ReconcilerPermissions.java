package io.davit.generator.rbac;

import io.davit.generator.josdk.Reconcilers;
import io.davit.generator.josdk.Reconcilers.Dependent;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Derives the permissions of a java-operator-sdk reconciler for its resource and the dependents in its {@code
 * @Workflow}. Other requests are visible only in its code and need an {@code @RbacRule}.
 */
final class ReconcilerPermissions {

    private ReconcilerPermissions() {}

    static Stream<Permission> infer(Class<?> reconciler, Class<?> resource) {
        String name = reconciler.getSimpleName();
        Stream<Permission> status = CustomResource.class.isAssignableFrom(resource)
                ? Stream.of(Permission.forKind(resource, "/status", name, "patch"))
                : Stream.empty();
        Stream<Permission> crds = Reconcilers.usesCrdPresentCondition(reconciler)
                ? Stream.of(
                        Permission.forKind(CustomResourceDefinition.class, "", name + ", activation condition", "get"))
                : Stream.empty();
        return Stream.of(
                        Stream.of(Permission.forKind(resource, "", name, "get", "list", "watch", "patch")),
                        status,
                        crds,
                        // The runtime reports an unreadable resource in an Event.
                        Stream.of(Permission.forKind(Event.class, "", name, "create", "patch")),
                        Reconcilers.dependentsOf(reconciler)
                                .filter(Dependent::isTypedKubernetesResource)
                                .map(dependent -> Permission.forKind(
                                        dependent.kind(),
                                        "",
                                        name + ", " + dependent.name(),
                                        requiredVerbs(dependent))))
                .flatMap(each -> each);
    }

    private static String[] requiredVerbs(Dependent dependent) {
        List<String> verbs = new ArrayList<>(List.of("get", "list", "watch"));
        if (dependent.creates()) {
            verbs.addAll(List.of("create", "patch"));
        }
        if (dependent.updates()) {
            verbs.addAll(List.of("patch", "update"));
        }
        if (dependent.deletes()) {
            verbs.add("delete");
        }
        return verbs.toArray(String[]::new);
    }
}
