package io.davit.app.credentials;

import io.davit.admin.client.RawApiClient;
import io.davit.app.cli.CommandException;
import io.davit.model.json.Json;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Grants an existing role to a user or a service account through a dedicated binding. It never changes an existing
 * binding, which others may depend on.
 *
 * @param namespace the binding's namespace; null for a cluster-wide binding
 */
record RoleGrant(String kind, String name, @Nullable String namespace) {

    private static final String RBAC_API_GROUP = "rbac.authorization.k8s.io";
    private static final String RBAC_API_PATH = "/apis/" + RBAC_API_GROUP + "/v1/";

    /** Looks up a ClusterRole with this name, then a Role in the namespace. */
    static RoleGrant find(RawApiClient api, String name, @Nullable String namespace) {
        if (exists(api, RBAC_API_PATH + "clusterroles/" + encodePathSegment(name))) {
            return new RoleGrant("ClusterRole", name, namespace);
        }
        if (namespace == null) {
            throw new CommandException("ClusterRole \"" + name + "\" not found on " + serverUrl(api)
                    + ": see kubectl get clusterroles; for a Role, specify --namespace");
        }
        if (exists(api, namespacePath(namespace) + "roles/" + encodePathSegment(name))) {
            return new RoleGrant("Role", name, namespace);
        }
        throw new CommandException("there is neither a ClusterRole \"" + name
                + "\" nor a Role with that name in namespace \"" + namespace + "\" on " + serverUrl(api));
    }

    /** Returns the name of the binding. A name that is taken by a binding with another effect gets a number. */
    String grantTo(RawApiClient api, Grantee grantee) {
        String path =
                namespace == null ? RBAC_API_PATH + "clusterrolebindings" : namespacePath(namespace) + "rolebindings";
        for (int number = 1; ; number++) {
            String binding = bindingName(grantee.userName()) + (number == 1 ? "" : "-" + number);
            RawApiClient.ApiResponse response = api.create(path, toBinding(binding, grantee));
            if (response.code() < 300) {
                return binding;
            }
            if (response.code() == 409) {
                response = api.get(path + "/" + encodePathSegment(binding));
            }
            if (!response.isOk()) {
                throw new CommandException("cannot create the role binding " + binding + ": " + response.message());
            }
            if (grants(response.body(), grantee)) {
                return binding;
            }
        }
    }

    private boolean grants(ObjectNode binding, Grantee grantee) {
        return binding.path("roleRef").equals(roleRef())
                && binding.path("subjects").valueStream().anyMatch(subject(grantee)::equals);
    }

    private ObjectNode toBinding(String bindingName, Grantee grantee) {
        ObjectNode binding =
                Json.object().put("apiVersion", RBAC_API_GROUP + "/v1").put("kind", bindingKind());
        binding.putObject("metadata").put("name", bindingName);
        binding.putArray("subjects").add(subject(grantee));
        return binding.set("roleRef", roleRef());
    }

    private ObjectNode roleRef() {
        return Json.object().put("apiGroup", RBAC_API_GROUP).put("kind", kind).put("name", name);
    }

    private static ObjectNode subject(Grantee grantee) {
        ObjectNode subject = Json.object().put("name", grantee.name());
        return switch (grantee) {
            case Grantee.User _ -> subject.put("apiGroup", RBAC_API_GROUP).put("kind", "User");
            case Grantee.ServiceAccount account ->
                subject.put("kind", "ServiceAccount").put("namespace", account.namespace());
        };
    }

    private String bindingKind() {
        return namespace == null ? "ClusterRoleBinding" : "RoleBinding";
    }

    /** Describes the grant, as a sentence fragment that follows the user name. */
    String describe(String binding) {
        return "is bound to " + kind + " \"" + name + "\" "
                + (namespace == null ? "cluster-wide" : "in namespace \"" + namespace + "\"")
                + " by " + bindingKind() + " \"" + binding + "\"";
    }

    /**
     * Returns a binding name that is unique per user, even if the user name has characters that object names cannot
     * contain.
     */
    private String bindingName(String user) {
        String plain = user.replaceAll("[/%]", "-") + "-" + name.replaceAll("[/%]", "-");
        return plain.equals(user + "-" + name) ? plain : plain + "-" + Integer.toHexString(user.hashCode());
    }

    private static boolean exists(RawApiClient api, String path) {
        RawApiClient.ApiResponse response = api.get(path);
        if (!response.isOk() && response.code() != 404) {
            throw new CommandException("cannot look up the role on " + serverUrl(api) + ": " + response.message());
        }
        return response.isOk();
    }

    private static String serverUrl(RawApiClient api) {
        return api.server().toString();
    }

    private static String namespacePath(String namespace) {
        return RBAC_API_PATH + "namespaces/" + encodePathSegment(namespace) + "/";
    }

    private static String encodePathSegment(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
