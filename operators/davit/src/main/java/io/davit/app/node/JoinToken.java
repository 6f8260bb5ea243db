package io.davit.app.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.admin.client.ClientConfig;
import io.davit.admin.client.RawApiClient;
import io.davit.cri.linux.NodeException;
import io.davit.pki.ClientTls;
import io.davit.pki.PinnedAuthority;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import tools.jackson.databind.node.ObjectNode;

/**
 * A node's join token: a bootstrap token followed by the hash of the cluster's CA, which the node uses to verify the
 * server before sending the token.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/bootstrap-tokens/">Bootstrap tokens</a>
 */
public record JoinToken(String bootstrapToken, String caHash) {

    private static final Pattern TOKEN_PATTERN = Pattern.compile("([a-z0-9]{6}\\.[a-z0-9]{16})@(sha256:[0-9a-f]{64})");
    private static final String TOKEN_ALPHABET = "abcdefghijklmnopqrstuvwxyz0123456789";

    /** Parses the format written by {@link #format}. */
    public static JoinToken parse(String text) {
        Matcher parts = TOKEN_PATTERN.matcher(text.strip());
        if (!parts.matches()) {
            throw new NodeException(
                    "--token must be the full token that ./davit node token prints: ID.SECRET@sha256:HASH");
        }
        return new JoinToken(parts.group(1), parts.group(2));
    }

    /** Creates a token in the cluster, along with the RBAC rules that it and its nodes need. */
    public static JoinToken create(ClientConfig adminConfig, Instant expiry) {
        try (RawApiClient api = new RawApiClient(adminConfig)) {
            NodeRbac.grantJoinPermissions(api);
        }
        return createForKubelets(adminConfig, expiry);
    }

    /** Creates only the token. Unlike Davit's agent, a kubelet need not read the pods of other nodes. */
    static JoinToken createForKubelets(ClientConfig adminConfig, Instant expiry) {
        String id = randomString(6);
        String secret = randomString(16);
        ObjectNode object = NodeRbac.newObject("v1", "Secret", "bootstrap-token-" + id)
                .put("type", "bootstrap.kubernetes.io/token");
        ObjectNode data = object.putObject("data");
        Map.of(
                        "token-id",
                        id,
                        "token-secret",
                        secret,
                        "expiration",
                        expiry.truncatedTo(ChronoUnit.SECONDS).toString(),
                        "usage-bootstrap-authentication",
                        "true",
                        "usage-bootstrap-signing",
                        "true",
                        "auth-extra-groups",
                        NodeRbac.BOOTSTRAP_GROUP,
                        "description",
                        "bootstrap token for nodes: davit node token")
                .forEach((key, value) -> data.put(key, Base64.getEncoder().encodeToString(value.getBytes(UTF_8))));
        try (RawApiClient api = new RawApiClient(adminConfig)) {

            NodeRbac.requireSuccess(api.create("/api/v1/namespaces/kube-system/secrets", object));
        }
        return new JoinToken(
                id + "." + secret,
                PinnedAuthority.hash(adminConfig.caCertificates().getFirst()));
    }

    /** Fetches the CA certificate from the server, and verifies the server against it. */
    public ClientConfig discoverCluster(URI server) {
        try (SSLSocket socket = (SSLSocket)
                ClientTls.trustingAuthority(caHash).getSocketFactory().createSocket()) {
            socket.connect(
                    new InetSocketAddress(server.getHost(), server.getPort() < 0 ? 443 : server.getPort()), 10_000);
            socket.setSoTimeout(10_000);
            socket.startHandshake();
            List<X509Certificate> caCertificates = Stream.of(socket.getSession().getPeerCertificates())
                    .map(X509Certificate.class::cast)
                    .filter(each -> PinnedAuthority.hash(each).equals(caHash))
                    .toList();
            return new ClientConfig(server, caCertificates, false, null, bootstrapToken, "default");
        } catch (SSLException e) {
            throw new NodeException(server + " does not match the token's CA hash, so the token was not sent", e);
        } catch (IOException e) {
            throw NodeException.of("cannot reach " + server, e);
        }
    }

    public String format() {
        return bootstrapToken + "@" + caHash;
    }

    private static String randomString(int length) {
        return new SecureRandom()
                .ints(length, 0, TOKEN_ALPHABET.length())
                .mapToObj(i -> TOKEN_ALPHABET.substring(i, i + 1))
                .collect(Collectors.joining());
    }

    /** Omits the secret. */
    @Override
    public String toString() {
        return "JoinToken[" + caHash + "]";
    }
}
