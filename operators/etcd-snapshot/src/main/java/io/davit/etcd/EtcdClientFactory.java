package io.davit.etcd;

import io.davit.crds.etcd.EtcdConnection;
import io.davit.etcd.member.EtcdException;
import io.davit.etcd.member.EtcdException.Reason;
import io.davit.etcd.member.EtcdTls;
import io.davit.etcd.member.EtcdUser;
import io.davit.etcd.member.MemberClient;
import io.davit.operator.Waiting;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Secret;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Creates clients for the members of etcd clusters, with the required certificates and credentials. */
final class EtcdClientFactory {

    private final ClusterClient api;

    EtcdClientFactory(ClusterClient api) {
        this.api = api;
    }

    /** Returns the first member that responds and has caught up with its cluster. */
    MemberClient connectToFirstHealthyMember(String namespace, EtcdConnection etcd) {
        List<MemberClient> members = createMemberClients(namespace, etcd);
        List<EtcdException> problems = new ArrayList<>();
        Optional<MemberClient> client =
                members.stream().filter(member -> tryCatchUp(member, problems)).findFirst();
        members.stream()
                .filter(member -> client.isEmpty() || member != client.get())
                .forEach(MemberClient::close);
        return client.orElseThrow(() -> new EtcdException(
                problems.stream().allMatch(problem -> problem.reason() == Reason.Denied)
                        ? Reason.Denied
                        : Reason.Unavailable,
                problems.stream()
                        .map(EtcdException::getMessage)
                        .collect(Collectors.joining("; ", "no etcd member is available: ", ""))));
    }

    private static boolean tryCatchUp(MemberClient member, List<EtcdException> problems) {
        try {
            member.awaitLinearizableRead();
            return true;
        } catch (EtcdException e) {
            problems.add(e);
            return false;
        }
    }

    /** Returns a client for each configured endpoint, without sending a request. */
    List<MemberClient> createMemberClients(String namespace, EtcdConnection etcd) {
        Map<String, String> secret = readSecretData(namespace, etcd.secretRef());
        EtcdTls tls = secret.containsKey("ca.crt")
                ? EtcdTls.fromPem(
                        decodeBytes(secret, "ca.crt"), decodeBytes(secret, "tls.crt"), decodeBytes(secret, "tls.key"))
                : null;
        EtcdUser user = secret.containsKey("username")
                ? new EtcdUser(decodeString(secret, "username"), decodeString(secret, "password"))
                : null;
        List<MemberClient> members = new ArrayList<>();
        try {
            etcd.endpoints().forEach(endpoint -> members.add(MemberClient.forEndpoint(endpoint, tls, user)));
            return members;
        } catch (EtcdException e) {
            members.forEach(MemberClient::close);
            throw e;
        }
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
