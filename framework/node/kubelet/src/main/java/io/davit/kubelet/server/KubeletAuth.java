package io.davit.kubelet.server;

import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.authentication.TokenReview;
import io.fabric8.kubernetes.api.model.authentication.TokenReviewBuilder;
import io.fabric8.kubernetes.api.model.authentication.UserInfo;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReview;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewBuilder;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.ssl.SslHandler;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates kubelet requests by client certificate or token, and delegates authorization to the API server.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/kubelet-authn-authz/">Kubelet
 *     authentication/authorization</a>
 */
final class KubeletAuth {

    private static final String APPLICATION_JSON = "application/json";

    private record User(String name, List<String> groups) {}

    private KubeletAuth() {}

    /** Rejects the request unless it is authenticated and authorized. */
    static void checkAccess(KubeletExchange exchange, String node, ClusterClient api) {
        User user = authenticate(exchange, api);
        String part = subresourceForPath(exchange.path());
        // a WebSocket upgrade uses GET, but is not read-only
        String verb =
                exchange.isGet() && exchange.header(HttpHeaderNames.UPGRADE).isEmpty() ? "get" : "create";
        SubjectAccessReview review = new SubjectAccessReviewBuilder()
                .withNewSpec()
                .withUser(user.name())
                .withGroups(user.groups())
                .withNewResourceAttributes()
                .withVersion("v1")
                .withResource("nodes")
                .withSubresource(part)
                .withName(node)
                .withVerb(verb)
                .endResourceAttributes()
                .endSpec()
                .build();
        boolean allowed = api.send(
                        "POST",
                        "/apis/authorization.k8s.io/v1/subjectaccessreviews",
                        APPLICATION_JSON,
                        review,
                        SubjectAccessReview.class)
                .getStatus()
                .getAllowed();
        if (!allowed) {
            throw HttpStatusException.forbidden(
                    "Forbidden (user=%s, verb=%s, resource=nodes, subresource=%s)".formatted(user.name(), verb, part));
        }
    }

    /** Returns the node subresource under which the path is authorized. */
    private static String subresourceForPath(String path) {
        return path.startsWith("/stats")
                ? "stats"
                : path.startsWith("/metrics") ? "metrics" : path.startsWith("/logs") ? "log" : "proxy";
    }

    private static User authenticate(KubeletExchange exchange, ClusterClient api) {
        User certificateUser = userFromCertificate(exchange);
        if (certificateUser != null) {
            return certificateUser;
        }
        String authorization = exchange.header(HttpHeaderNames.AUTHORIZATION);
        if (!authorization.startsWith("Bearer ")) {
            throw HttpStatusException.unauthorized();
        }
        TokenReview tokenReview = new TokenReviewBuilder()
                .withNewSpec()
                .withToken(authorization.substring("Bearer ".length()).strip())
                .endSpec()
                .build();
        TokenReview review = api.send(
                "POST",
                "/apis/authentication.k8s.io/v1/tokenreviews",
                APPLICATION_JSON,
                tokenReview,
                TokenReview.class);
        if (!Boolean.TRUE.equals(review.getStatus().getAuthenticated())) {
            throw HttpStatusException.unauthorized();
        }
        UserInfo user = review.getStatus().getUser();
        return new User(user.getUsername(), user.getGroups());
    }

    private static @Nullable User userFromCertificate(KubeletExchange exchange) {
        SslHandler tls = exchange.writer().channel().pipeline().get(SslHandler.class);
        try {
            X509Certificate certificate =
                    (X509Certificate) tls.engine().getSession().getPeerCertificates()[0];
            String name = "";
            List<String> groups = new ArrayList<>();
            for (Rdn part : new LdapName(certificate.getSubjectX500Principal().getName()).getRdns()) {
                if (part.getType().equalsIgnoreCase("CN")) {
                    name = part.getValue().toString();
                } else if (part.getType().equalsIgnoreCase("O")) {
                    groups.add(part.getValue().toString());
                }
            }
            groups.add("system:authenticated");
            return new User(name, groups);
        } catch (SSLPeerUnverifiedException | InvalidNameException e) {
            return null;
        }
    }
}
