package io.davit.registry.admission;

import io.davit.model.GroupResource;
import io.davit.model.GroupVersionResource;
import io.davit.model.error.ApiException;
import io.davit.model.error.Cause;
import io.davit.model.error.Details;
import io.davit.model.error.Reason;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.resource.StoredResource;
import io.davit.registry.watchcache.CachedObject;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import tools.jackson.databind.node.ObjectNode;

/**
 * Rejects creating objects in a missing or terminating namespace, and deleting system namespaces.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/#namespacelifecycle">NamespaceLifecycle</a>
 */
public final class NamespaceLifecycle implements AdmissionPlugin {

    private static final Set<String> IMMORTAL_NAMESPACES = Set.of("default", "kube-system", "kube-public");
    private static final GroupResource NAMESPACES_RESOURCE = new GroupResource("", "namespaces");

    /** Access reviews are allowed in namespaces that do not exist. */
    private static final GroupResource ACCESS_REVIEWS_RESOURCE =
            new GroupResource("authorization.k8s.io", "localsubjectaccessreviews");

    private static final Function<ObjectNode, Boolean> IS_TERMINATING =
            namespace -> namespace.path("status").path("phase").asString("").equals("Terminating");

    private final StoredResource namespaceStorage;

    public NamespaceLifecycle(Catalog catalog) {
        ServedVersion servedVersion = catalog.find(new GroupVersionResource("", "v1", "namespaces"));
        if (servedVersion == null) {
            throw new IllegalStateException("namespaces are not served");
        }
        this.namespaceStorage = servedVersion.storage();
    }

    @Override
    public String name() {
        return "NamespaceLifecycle";
    }

    @Override
    public void admit(Attributes attributes) {
        if (attributes.operation() == Operation.DELETE && attributes.matchesResource("", "namespaces")) {
            rejectIfImmortal(attributes);
            return;
        }
        String namespace = attributes.target().namespace();
        if (namespace.isEmpty()
                || !attributes.target().servedVersion().definition().namespaced()
                || attributes.target().groupResource().equals(ACCESS_REVIEWS_RESOURCE)) {
            return;
        }
        CachedObject cached = namespaceStorage.cache().get(namespaceStorage.key("", namespace));
        if (cached == null) {
            if (attributes.operation() == Operation.DELETE) {
                return;
            }
            throw ApiException.notFound(NAMESPACES_RESOURCE, namespace);
        }
        if (attributes.operation() == Operation.CREATE) {
            rejectIfTerminating(attributes, namespace, cached);
        }
    }

    private static void rejectIfImmortal(Attributes attributes) {
        if (IMMORTAL_NAMESPACES.contains(attributes.target().name())) {
            throw ApiException.forbidden(
                    NAMESPACES_RESOURCE, attributes.target().name(), "this namespace may not be deleted");
        }
    }

    private static void rejectIfTerminating(Attributes attributes, String namespace, CachedObject cached) {
        if (!cached.readMemoized(IS_TERMINATING)) {
            return;
        }
        ApiException plain = attributes.forbidden(
                "unable to create new content in namespace " + namespace + " because it is being terminated");
        Details details = plain.details()
                .withCauses(List.of(new Cause(
                        "NamespaceTerminating",
                        "namespace " + namespace + " is being terminated",
                        "metadata.namespace")));
        throw new ApiException(Reason.FORBIDDEN, plain.message(), details);
    }
}
