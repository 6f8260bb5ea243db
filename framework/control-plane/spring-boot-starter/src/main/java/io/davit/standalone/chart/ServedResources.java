package io.davit.standalone.chart;

import io.davit.model.GroupResource;
import io.davit.operator.runtime.boot.StartFailure;
import io.davit.registry.Registry;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.resource.StoredResource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Selects the built-in resources of a server that runs no workloads. */
public final class ServedResources {

    private static final Logger LOG = LoggerFactory.getLogger(ServedResources.class);

    private static final Set<String> GENERIC_GROUPS = Set.of(
            "admissionregistration.k8s.io",
            "apiextensions.k8s.io",
            "authentication.k8s.io",
            "authorization.k8s.io",
            "certificates.k8s.io",
            "coordination.k8s.io",
            "events.k8s.io",
            "flowcontrol.apiserver.k8s.io",
            "rbac.authorization.k8s.io");

    /** Operators keep accepted specs in ControllerRevisions. */
    private static final Set<String> GENERIC_RESOURCES = Set.of(
            "configmaps",
            "controllerrevisions.apps",
            "events",
            "namespaces",
            "resourcequotas",
            "secrets",
            "serviceaccounts");

    /** The server's own Service, with its endpoints. */
    private static final String BOOTSTRAP_KEY_SUFFIX = "/default/kubernetes";

    private ServedResources() {}

    /**
     * Returns the built-in resources that nothing would act on. That excludes those whose status an operator writes, and those
     * with stored objects, which the deletion of their namespace must find.
     *
     * @param additional the names of further resources to serve
     */
    public static Set<GroupResource> findUnserved(
            Registry registry, List<PackagedChart> charts, Set<String> additional) {
        Map<GroupResource, ServedVersion> unserved = new HashMap<>();
        registry.catalog().all().stream()
                .filter(each -> !each.definition().isCustomResource())
                .forEach(each -> unserved.put(each.groupResource(), each));
        for (String name : additional) {
            if (unserved.remove(parse(name)) == null) {
                throw new StartFailure(
                        "davit.standalone.additional-resources names %s, which is not a built-in resource."
                                .formatted(name),
                        "Use the plural and the API group, as in services or deployments.apps.");
            }
        }
        GENERIC_RESOURCES.forEach(name -> unserved.remove(parse(name)));
        Set<GroupResource> written = charts.stream()
                .flatMap(chart -> chart.resourcesWithVerb("update", "patch"))
                .collect(Collectors.toSet());
        unserved.keySet()
                .removeIf(each -> GENERIC_GROUPS.contains(each.group())
                        || written.contains(new GroupResource(each.group(), each.resource() + "/status")));
        List<GroupResource> inUse = unserved.values().stream()
                .filter(ServedResources::hasNamespacedObjects)
                .map(ServedVersion::groupResource)
                .toList();
        if (!inUse.isEmpty()) {
            LOG.warn("The API server also serves {}, because the store has such objects", inUse);
        }
        inUse.forEach(unserved::remove);
        return Set.copyOf(unserved.keySet());
    }

    private static boolean hasNamespacedObjects(ServedVersion resource) {
        StoredResource storage = resource.storage();
        return resource.definition().namespaced()
                && storage.store().list(storage.prefix(), null, 2, 0).entries().stream()
                        .anyMatch(entry -> !entry.key().endsWith(BOOTSTRAP_KEY_SUFFIX));
    }

    /** Parses a name such as {@code deployments.apps}. */
    public static GroupResource parse(String name) {
        String[] parts = name.split("\\.", 2);
        return new GroupResource(parts.length == 1 ? "" : parts[1], parts[0]);
    }
}
