package io.davit.backup.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.backup.content.DataPath;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.restore.RunContents;
import io.davit.crds.backup.Restore;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.run.RunReader;
import io.fabric8.kubernetes.api.model.Secret;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the Secrets that the cluster has with other values than the backup, as when a chart has generated a password
 * again. The recovered data may accept, or be encrypted with, only the old value.
 */
final class DifferingSecrets {

    private static final Set<String> PASSWORD_TYPES = Set.of("Opaque", "kubernetes.io/basic-auth");
    private static final Set<String> WORKLOAD_RESOURCES =
            Set.of("pods", "deployments.apps", "statefulsets.apps", "daemonsets.apps", "cronjobs.batch");

    /** A multiple of three bytes, so that it also begins the base64 encoding of a certificate. */
    private static final String ENCODED_CERTIFICATE_PREFIX =
            Base64.getEncoder().encodeToString("-----BEGIN CERTIFICAT".getBytes(StandardCharsets.US_ASCII));

    private DifferingSecrets() {}

    /** Returns those that a workload refers to, or whose namespace has data, such as {@code secrets/shop/db}. */
    static List<String> find(ClusterClient api, RunReader run, Restore.Spec spec) {
        Set<ObjectPath> requested = Set.copyOf(RunContents.requestedObjects(run, spec));
        List<ObjectPath> differing = new ArrayList<>();
        RunContents.forEachObject(
                run,
                path -> path.resource().equals("secrets")
                        && !"kube-system".equals(path.namespace())
                        && requested.contains(path),
                (path, secret) -> {
                    if (holdsPasswords(secret)
                            && api.get(Secret.class, path.namespace(), path.name())
                                    .filter(live -> lacksValue(live.getData(), secret))
                                    .isPresent()) {
                        differing.add(path);
                    }
                });

        Set<String> withData =
                DataPath.listAll(run).stream().map(DataPath::namespace).collect(Collectors.toSet());
        Set<ObjectPath> referenced = new HashSet<>();
        RunContents.forEachObject(
                run,
                path -> WORKLOAD_RESOURCES.contains(path.resource())
                        && differing.stream()
                                .anyMatch(secret ->
                                        String.valueOf(secret.namespace()).equals(path.namespace())),
                (path, workload) -> secretNames(workload)
                        .forEach(name -> referenced.add(new ObjectPath("", "v1", "secrets", path.namespace(), name))));
        return differing.stream()
                .filter(secret -> withData.contains(secret.namespace()) || referenced.contains(secret))
                .map(ObjectPath::toString)
                .toList();
    }

    /** Certificates are issued again, and no data depends on them. */
    private static boolean holdsPasswords(JsonNode secret) {
        return PASSWORD_TYPES.contains(secret.path("type").asText("Opaque"))
                && secret.path("data")
                        .valueStream()
                        .noneMatch(value -> value.asText().startsWith(ENCODED_CERTIFICATE_PREFIX));
    }

    private static boolean lacksValue(Map<String, String> live, JsonNode backedUp) {
        return backedUp.path("data").properties().stream()
                .anyMatch(each -> !each.getValue().asText().equals(live.get(each.getKey())));
    }

    private static List<String> secretNames(JsonNode workload) {
        JsonNode spec = workload.path("spec");
        List<String> names = new ArrayList<>(spec.findValuesAsText("secretName"));
        for (String field : List.of("secretKeyRef", "secretRef", "secret")) {
            spec.findValues(field)
                    .forEach(reference -> names.add(reference.path("name").asText()));
        }
        return names;
    }
}
