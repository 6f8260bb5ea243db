package io.davit.admin.membership;

import io.davit.admin.client.ClientConfig;
import io.davit.admin.client.ClientException;
import io.davit.admin.client.RawApiClient;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.pki.ClientTls;
import io.davit.pki.PinnedAuthority;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The credentials that all servers of a cluster share. They reach a joining server through a bootstrap token's Secret,
 * encrypted with a key that the cluster does not store.
 *
 * <p>There is only one such Secret, so a new join command invalidates the previous one.
 *
 * @param files the keyring's files
 * @param etcdEndpoints the etcd client URLs
 * @see <a href="https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/high-availability/">kubeadm,
 *     which copies certificates in the same way</a>
 */
record SharedCredentials(Map<String, String> files, List<URI> etcdEndpoints) {

    /** The same lifetime as kubeadm's uploaded certificates. */
    private static final Duration TOKEN_TTL = Duration.ofHours(2);

    /** The token ID is fixed, so each new token replaces the previous one. */
    private static final String TOKEN_ID = "davit0";

    private static final String SECRET_NAME = "bootstrap-token-" + TOKEN_ID;
    private static final String ROLE_NAME = "davit:join";
    private static final String CORE_API_PATH = "/api/v1/namespaces/kube-system/";
    private static final String RBAC_API_PATH = "/apis/rbac.authorization.k8s.io/v1/namespaces/kube-system/";
    private static final String ENCRYPTED_KEYS_FIELD = "sealed-keys";
    private static final String TOKEN_ALPHABET = "abcdefghijklmnopqrstuvwxyz0123456789";

    /**
     * Uploads the credentials so that another machine can download them for a limited time.
     *
     * @param adminConfig admin access to a server, at an address that the other machine can also reach
     */
    static JoinCredentials upload(SharedCredentials secrets, ClientConfig adminConfig, Clock clock) {
        String token = new SecureRandom()
                .ints(16, 0, TOKEN_ALPHABET.length())
                .mapToObj(letter -> TOKEN_ALPHABET.substring(letter, letter + 1))
                .collect(Collectors.joining());
        String key = StringEncryption.newKey();
        try (RawApiClient api = new RawApiClient(adminConfig)) {
            apply(api, RBAC_API_PATH + "roles/" + ROLE_NAME, joinRole());
            apply(api, RBAC_API_PATH + "rolebindings/" + ROLE_NAME, joinRoleBinding());
            String end = clock.instant()
                    .plus(TOKEN_TTL)
                    .truncatedTo(ChronoUnit.SECONDS)
                    .toString();
            apply(
                    api,
                    CORE_API_PATH + "secrets/" + SECRET_NAME,
                    bootstrapTokenSecret(token, end, StringEncryption.encrypt(secrets.toJson(), key)));
        }
        return new JoinCredentials(
                adminConfig.server(),
                TOKEN_ID + "." + token,
                PinnedAuthority.hash(adminConfig.caCertificates().getFirst()),
                key);
    }

    private static void apply(RawApiClient api, String path, ObjectNode object) {
        RawApiClient.ApiResponse response = api.apply(path, object);
        if (response.code() >= 300) {
            throw new ClusterException("cannot create a join token: " + response.message());
        }
    }

    private static ObjectNode bootstrapTokenSecret(String token, String expiration, String sealed) {
        ObjectNode secret =
                newKubeSystemObject("v1", "Secret", SECRET_NAME).put("type", "bootstrap.kubernetes.io/token");
        ObjectNode data = secret.putObject("data");
        Map.of(
                        "token-id",
                        TOKEN_ID,
                        "token-secret",
                        token,
                        "expiration",
                        expiration,
                        "usage-bootstrap-authentication",
                        "true",
                        "description",
                        "join token for servers: davit up --join",
                        ENCRYPTED_KEYS_FIELD,
                        sealed)
                .forEach((name, text) ->
                        data.put(name, Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8))));
        return secret;
    }

    private static ObjectNode joinRole() {
        ObjectNode role = newKubeSystemObject("rbac.authorization.k8s.io/v1", "Role", ROLE_NAME);
        ObjectNode rule = role.putArray("rules").addObject();
        rule.putArray("apiGroups").add("");
        rule.putArray("resources").add("secrets");
        rule.putArray("resourceNames").add(SECRET_NAME);
        rule.putArray("verbs").add("get");
        return role;
    }

    private static ObjectNode joinRoleBinding() {
        ObjectNode binding = newKubeSystemObject("rbac.authorization.k8s.io/v1", "RoleBinding", ROLE_NAME);
        binding.putObject("roleRef")
                .put("apiGroup", "rbac.authorization.k8s.io")
                .put("kind", "Role")
                .put("name", ROLE_NAME);
        binding.putArray("subjects")
                .addObject()
                .put("apiGroup", "rbac.authorization.k8s.io")
                .put("kind", "User")
                .put("name", "system:bootstrap:" + TOKEN_ID);
        return binding;
    }

    private static ObjectNode newKubeSystemObject(String version, String kind, String name) {
        ObjectNode object = Json.object().put("apiVersion", version).put("kind", kind);
        object.putObject("metadata").put("name", name).put("namespace", "kube-system");
        return object;
    }

    /** Downloads and decrypts the credentials from the server to join. */
    static SharedCredentials download(JoinCredentials joinCredentials) {
        ClientConfig clientConfig = new ClientConfig(
                joinCredentials.server(), List.of(), false, null, joinCredentials.token(), "kube-system");
        try (RawApiClient api = new RawApiClient(clientConfig, ClientTls.trustingAuthority(joinCredentials.caHash()))) {
            RawApiClient.ApiResponse response = api.get(CORE_API_PATH + "secrets/" + SECRET_NAME);
            if (!response.isOk()) {
                throw new ClusterException(joinCredentials.server()
                        + (response.code() == 401
                                ? " rejected --token: run ./davit member add on that server to get a new join command"
                                : " rejected the join request: " + response.message()));
            }
            byte[] sealed = Base64.getDecoder()
                    .decode(response.body()
                            .path("data")
                            .path(ENCRYPTED_KEYS_FIELD)
                            .asString(""));
            return fromJson(StringEncryption.decrypt(
                    new String(sealed, StandardCharsets.US_ASCII), joinCredentials.certificateKey()));
        } catch (ClientException e) {
            if (e.getCause() instanceof SSLException) {
                throw new ClusterException(
                        joinCredentials.server()
                                + " does not match --discovery-token-ca-cert-hash (wrong cluster, or an intercepted connection); no credentials were sent",
                        e);
            }
            throw e;
        } catch (GeneralSecurityException | ApiException | IllegalArgumentException e) {
            throw new ClusterException(
                    "the certificate key does not belong to this --token: copy the most recent join command in full",
                    e);
        }
    }

    private String toJson() {
        ObjectNode all = Json.object();
        ObjectNode filesNode = all.putObject("files");
        files.forEach(filesNode::put);
        ArrayNode urls = all.putArray("members");
        etcdEndpoints.forEach(each -> urls.add(each.toString()));
        return Json.text(all);
    }

    private static SharedCredentials fromJson(String text) {
        JsonNode all = Json.parse(text);
        Map<String, String> files = new TreeMap<>();
        all.path("files").forEachEntry((name, content) -> files.put(name, content.asString()));
        List<URI> members = new ArrayList<>();
        all.path("members").forEach(each -> members.add(URI.create(each.asString())));
        return new SharedCredentials(files, members);
    }

    /** Omits the credentials. */
    @Override
    public String toString() {
        return "SharedCredentials[" + etcdEndpoints + "]";
    }
}
