package io.davit.controllers;

import io.davit.operator.client.ClusterClient;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;

/**
 * The service accounts in {@code kube-system} that controllers run as. Kubernetes' default {@code system:controller:…}
 * roles are bound to them. Components that are not part of kube-controller-manager run as their own users.
 */
public final class ControllerAccounts {

    public static final String NAMESPACE = "kube-system";

    /** The accounts whose names differ from their controllers'. */
    private static final Map<String, String> ACCOUNT_NAME_OVERRIDES = Map.ofEntries(
            Map.entry("addon-controller", ""),
            Map.entry("bootstrap-signer-controller", "bootstrap-signer"),
            Map.entry("certificatesigningrequest-approving-controller", "certificate-controller"),
            Map.entry("certificatesigningrequest-cleaner-controller", "certificate-controller"),
            Map.entry("certificatesigningrequest-signing-controller", "certificate-controller"),
            Map.entry("cluster-autoscaler", ""),
            Map.entry("cluster-dns", "kube-dns"),
            Map.entry("daemonset-controller", "daemon-set-controller"),
            Map.entry("endpoints-controller", "endpoint-controller"),
            Map.entry("endpointslice-mirroring-controller", "endpointslicemirroring-controller"),
            Map.entry("flowschema-status-controller", ""),
            Map.entry("garbage-collector-controller", "generic-garbage-collector"),
            Map.entry("horizontal-pod-autoscaler-controller", "horizontal-pod-autoscaler"),
            Map.entry("ingress-controller", ""),
            Map.entry("legacy-serviceaccount-token-cleaner-controller", "legacy-service-account-token-cleaner"),
            Map.entry("local-volumes", ""),
            Map.entry("metrics-server", ""),
            Map.entry("node", ""),
            Map.entry("node-ipam-controller", "node-controller"),
            Map.entry("node-lifecycle-controller", "node-controller"),
            Map.entry("persistentvolume-attach-detach-controller", "attachdetach-controller"),
            Map.entry("persistentvolume-binder-controller", "persistent-volume-binder"),
            Map.entry("persistentvolume-expander-controller", "expand-controller"),
            Map.entry("persistentvolume-protection-controller", "pv-protection-controller"),
            Map.entry("persistentvolumeclaim-protection-controller", "pvc-protection-controller"),
            Map.entry("pod-garbage-collector-controller", "pod-garbage-collector"),
            Map.entry("replicationcontroller-controller", "replication-controller"),
            Map.entry("resourceclaim-controller", "resource-claim-controller"),
            Map.entry("root-ca-certificate-publisher-controller", "root-ca-cert-publisher"),
            Map.entry("scheduler", "system:kube-scheduler"),
            Map.entry("service-cidr-controller", "service-cidrs-controller"),
            Map.entry("service-lb-controller", ""),
            Map.entry("serviceaccount-controller", "service-account-controller"),
            Map.entry("serviceaccount-token-controller", "system:kube-controller-manager"),
            Map.entry("taint-eviction-controller", "node-controller"),
            Map.entry("token-cleaner-controller", "token-cleaner"));

    private final Map<String, Account> accountsByController = new TreeMap<>();

    public ControllerAccounts(List<Controller> controllers) {
        controllers.forEach(controller -> accountsByController.put(
                controller.name(), accountFor(controller, UUID.randomUUID().toString())));
    }

    /**
     * @param name a service account, or a user if it contains a colon; empty for a controller without an account, which
     *     runs as the server itself
     * @param token valid for the lifetime of the process
     */
    public record Account(String name, String token) {

        /** Returns whether this is a service account rather than a user. */
        public boolean isServiceAccount() {
            return !name.isEmpty() && !name.contains(":");
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private static Account accountFor(Controller controller, String token) {
        return new Account(ACCOUNT_NAME_OVERRIDES.getOrDefault(controller.name(), controller.name()), token);
    }

    public Collection<Account> accounts() {
        return accountsByController.values();
    }

    /** Creates the missing service accounts. The tokens work without them, so a rejection does not stop the controllers. */
    void createMissingAccounts(KubernetesClient client) {
        List<String> names = accountsByController.values().stream()
                .filter(Account::isServiceAccount)
                .map(Account::name)
                .distinct()
                .toList();
        if (names.isEmpty()) {
            return;
        }
        try {
            Set<String> existing = client.serviceAccounts().inNamespace(NAMESPACE).list().getItems().stream()
                    .map(account -> account.getMetadata().getName())
                    .collect(Collectors.toSet());
            names.stream().filter(name -> !existing.contains(name)).forEach(name -> createServiceAccount(client, name));
        } catch (KubernetesClientException e) {
            LoggerFactory.getLogger(ControllerAccounts.class)
                    .warn("Cannot create the controllers' ServiceAccounts: {}", e.getMessage());
        }
    }

    private static void createServiceAccount(KubernetesClient client, String name) {
        try {
            ClusterClient.of(client)
                    .create(new ServiceAccountBuilder()
                            .withNewMetadata()
                            .withNamespace(NAMESPACE)
                            .withName(name)
                            .endMetadata()
                            .build());
        } catch (KubernetesClientException e) {
            if (e.getCode() != 409) {
                throw e;
            }
        }
    }

    Map<String, String> tokensByController() {
        return accountsByController.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().token()));
    }
}
