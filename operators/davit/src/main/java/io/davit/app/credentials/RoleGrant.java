package io.davit.app.credentials;

import io.davit.app.cli.Problem;
import io.davit.app.client.Api;
import io.davit.model.json.Json;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * A role that exists, to be given to a user by a binding of its own.
 *
 * @param namespace where it holds; null for everywhere
 */
record RoleGrant(String kind, String name, @Nullable String namespace) {

    private static final String GROUP = "rbac.authorization.k8s.io";
    private static final String PATH = "/apis/" + GROUP + "/v1/";

    /** Looks for a ClusterRole of the name first, then for a Role in the namespace. */
    static RoleGrant find(Api server, String name, @Nullable String namespace) {
        if (exists(server, PATH + "clusterroles/" + escaped(name))) {
            return new RoleGrant("ClusterRole", name, namespace);
        }
        if (namespace == null) {
            throw new Problem("there is no ClusterRole \"" + name + "\" on " + address(server)
                    + ": kubectl get clusterroles lists them; a Role needs its --namespace");
        }
        if (exists(server, in(namespace) + "roles/" + escaped(name))) {
            return new RoleGrant("Role", name, namespace);
        }
        throw new Problem("there is neither a ClusterRole \"" + name + "\" nor a Role of this name in the namespace \""
                + namespace + "\" on " + address(server));
    }

    void giveTo(Api server, String user) {
        String binding = namespace == null ? "ClusterRoleBinding" : "RoleBinding";
        ObjectNode object = Json.object().put("apiVersion", GROUP + "/v1").put("kind", binding);
        object.putObject("metadata").put("name", bindingName(user));
        object.putObject("roleRef").put("apiGroup", GROUP).put("kind", kind).put("name", name);
        object.putArray("subjects")
                .addObject()
                .put("apiGroup", GROUP)
                .put("kind", "User")
                .put("name", user);
        String path = namespace == null ? PATH + "clusterrolebindings/" : in(namespace) + "rolebindings/";
        Api.Answer answer = server.apply(path + escaped(bindingName(user)), object);
        if (answer.code() >= 300) {
            throw new Problem("the role was not given: " + answer.message());
        }
    }

    /** For a sentence that begins with the user. */
    String told() {
        return "may do what the " + kind + " \"" + name + "\" allows, "
                + (namespace == null ? "everywhere" : "in the namespace \"" + namespace + "\"");
    }

    /** Two users never share one, though names of objects may not have all that users' names have. */
    private String bindingName(String user) {
        String plain = user.replaceAll("[/%]", "-") + "-" + name.replaceAll("[/%]", "-");
        return plain.equals(user + "-" + name) ? plain : plain + "-" + Integer.toHexString(user.hashCode());
    }

    private static boolean exists(Api server, String path) {
        Api.Answer answer = server.get(path);
        if (!answer.ok() && answer.code() != 404) {
            throw new Problem(address(server) + " does not tell whether the role exists: " + answer.message());
        }
        return answer.ok();
    }

    private static String address(Api server) {
        return server.server().toString();
    }

    private static String in(String namespace) {
        return PATH + "namespaces/" + escaped(namespace) + "/";
    }

    private static String escaped(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
