package io.davit.etcd;

import io.davit.crds.etcd.EtcdConnection;
import io.davit.etcd.member.EtcdTls;
import io.davit.etcd.member.EtcdUser;
import io.davit.etcd.member.MemberClient;
import io.davit.etcd.member.MemberConnector;
import io.davit.operator.Waiting;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Secret;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Creates clients for the members of etcd clusters, with the required certificates and credentials. */
final class EtcdClientFactory {

    private final ClusterClient api;

    EtcdClientFactory(ClusterClient api) {
        this.api = api;
    }

    /** Returns the first member that responds and has caught up with its cluster. */
    MemberClient connectToFirstHealthyMember(String namespace, EtcdConnection etcd) {
        return connector(namespace, etcd).connectToHealthyMember(null);
    }

    /** Returns a client for each configured endpoint, without sending a request. */
    List<MemberClient> createMemberClients(String namespace, EtcdConnection etcd) {
        return connector(namespace, etcd).createClients();
    }

    /** Reads the credentials, so that later connections need no API server. */
    MemberConnector connector(String namespace, EtcdConnection etcd) {
        Map<String, String> secret = readSecretData(namespace, etcd.secretRef());
        EtcdTls tls = secret.containsKey("ca.crt")
                ? EtcdTls.fromPem(
                        decodeBytes(secret, "ca.crt"), decodeBytes(secret, "tls.crt"), decodeBytes(secret, "tls.key"))
                : null;
        EtcdUser user = secret.containsKey("username")
                ? new EtcdUser(decodeString(secret, "username"), decodeString(secret, "password"))
                : null;
        return new MemberConnector(etcd.endpoints(), tls, user);
    }

    private Map<String, String> readSecretData(String namespace, @Nullable LocalObjectReference reference) {
        if (reference == null) {
            return Map.of();
        }
        String name = reference.getName();
        Map<String, String> data = api.get(Secret.class, namespace, name)
                .map(secret -> Objects.requireNonNullElse(secret.getData(), Map.<String, String>of()))
                .orElseThrow(() -> new Waiting("Missing", "Secret %s/%s does not exist".formatted(namespace, name)));
        if (data.containsKey("username") != data.containsKey("password")) {
            throw new Waiting(
                    "MissingKey",
                    "Secret %s/%s must have both username and password, or neither".formatted(namespace, name));
        }
        if (!data.containsKey("ca.crt") && !data.containsKey("username")) {
            throw new Waiting(
                    "MissingKey",
                    "Secret %s/%s has no ca.crt, and no username and password".formatted(namespace, name));
        }
        return data;
    }

    /** Returns a value without its trailing newline. */
    private static String decodeString(Map<String, String> data, String key) {
        return new String(decodeBytes(data, key), StandardCharsets.UTF_8).replaceFirst("\\r?\\n\\z", "");
    }

    private static byte[] decodeBytes(Map<String, String> data, String key) {
        return Base64.getDecoder().decode(data.getOrDefault(key, ""));
    }
}
