package io.davit.registry.policy;

import io.davit.model.GroupVersionResource;
import io.davit.policy.Policy;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.ServedVersion;
import java.util.function.Function;
import tools.jackson.databind.node.ObjectNode;

/** Looks up the resources of policies and their bindings. */
final class PolicyResources {

    private static final String API_GROUP = "admissionregistration.k8s.io";

    private PolicyResources() {}

    /** The index of the policies of one kind. */
    static <P extends Policy> PolicyIndex<P> createIndex(
            Catalog catalog, String policies, String bindings, Function<ObjectNode, P> parser) {
        return new PolicyIndex<>(
                requireServedVersion(catalog, policies).storage(),
                requireServedVersion(catalog, bindings).storage(),
                parser);
    }

    /** Returns the served version of a policy or binding resource. */
    static ServedVersion requireServedVersion(Catalog catalog, String resource) {
        ServedVersion servedVersion = catalog.find(new GroupVersionResource(API_GROUP, "v1", resource));
        if (servedVersion == null) {
            throw new IllegalStateException(resource + " are not served");
        }
        return servedVersion;
    }
}
