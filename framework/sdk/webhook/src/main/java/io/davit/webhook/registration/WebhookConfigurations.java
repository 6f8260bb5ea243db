package io.davit.webhook.registration;

import io.davit.operator.Webhook.FailurePolicy;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MatchCondition;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhook;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhookConfiguration;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhookConfigurationBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ServiceReference;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhook;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfiguration;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfigurationBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An application's MutatingWebhookConfiguration and ValidatingWebhookConfiguration. */
record WebhookConfigurations(KubernetesClient client, String name) {

    private static final String FIELD_MANAGER = "davit-webhook";

    /** Names the replica that wrote the entries. */
    private static final String REGISTERED_BY_ANNOTATION = "webhook.davit.io/registered-by";

    /** The time at which a watchdog last removed the entries. */
    private static final String UNREGISTERED_ANNOTATION = "webhook.davit.io/unregistered-at";

    /**
     * The live state of the configurations.
     *
     * @param configurationsExist whether both configurations exist
     * @param registeredByPod the pod that wrote the entries, or empty if it was not a pod
     * @param validating the validating entries, excluding that of a connectivity check
     */
    record LiveState(
            boolean configurationsExist,
            String registeredByPod,
            Optional<Instant> unregisteredAt,
            List<ValidatingWebhook> mutating,
            List<ValidatingWebhook> validating) {

        boolean isUnregistered() {
            return mutating.isEmpty() && validating.isEmpty();
        }

        /** Returns whether an outage rejects any request other than the watchdog's. */
        boolean failsClosed(Probe watchdog) {
            return Stream.concat(mutating.stream(), validating.stream())
                    .anyMatch(entry -> !failsOpen(entry.getFailurePolicy())
                            && !entry.getName().equals(watchdog.webhookName()));
        }

        /** Returns the Services that the entries call. Only an installed application has one. */
        Stream<ServiceReference> services() {
            return Stream.concat(mutating.stream(), validating.stream())
                    .map(entry -> entry.getClientConfig().getService())
                    .filter(Objects::nonNull);
        }

        boolean usesCaBundle(String caBundle) {
            return Stream.concat(mutating.stream(), validating.stream())
                    .allMatch(entry -> caBundle.equals(entry.getClientConfig().getCaBundle()));
        }

        boolean hasEntries(List<WebhookEntry> entries) {
            return comparableFields(mutating.stream()).equals(comparableFields(selectWebhooks(entries, true)))
                    && comparableFields(validating.stream()).equals(comparableFields(selectWebhooks(entries, false)))
                    && entries.stream().allMatch(this::hasMatchConditions);
        }

        /** An API server older than 1.28 drops all match conditions. */
        private boolean hasMatchConditions(WebhookEntry desired) {
            Set<MatchCondition> conditions = Set.copyOf(desired.webhook().getMatchConditions());
            return (desired.mutates() ? mutating : validating)
                    .stream()
                            .filter(entry ->
                                    entry.getName().equals(desired.webhook().getName()))
                            .map(entry -> Set.copyOf(entry.getMatchConditions()))
                            .allMatch(existing -> existing.isEmpty() || existing.equals(conditions));
        }

        private static Stream<ValidatingWebhook> selectWebhooks(List<WebhookEntry> entries, boolean mutates) {
            return entries.stream().filter(entry -> entry.mutates() == mutates).map(WebhookEntry::webhook);
        }

        /** Ignores selectors, because some managed clusters add namespaces to them. */
        private static Set<List<Object>> comparableFields(Stream<ValidatingWebhook> entries) {
            return entries.map(entry -> List.<Object>of(entry.getName(), entry.getFailurePolicy(), entry.getRules()))
                    .collect(Collectors.toSet());
        }
    }

    LiveState read() {
        MutatingWebhookConfiguration mutating =
                client.resource(mutatingConfiguration(List.of())).get();
        ValidatingWebhookConfiguration validating =
                client.resource(validatingConfiguration(List.of())).get();
        return new LiveState(
                mutating != null && validating != null,
                validating == null
                        ? ""
                        : validating.getMetadata().getAnnotations().getOrDefault(REGISTERED_BY_ANNOTATION, ""),
                Optional.ofNullable(validating).flatMap(WebhookConfigurations::unregisteredAt),
                mutating == null
                        ? List.of()
                        : mutating.getWebhooks().stream()
                                .map(entry -> convert(entry, ValidatingWebhook.class))
                                .toList(),
                validating == null
                        ? List.of()
                        : validating.getWebhooks().stream()
                                .filter(entry -> !entry.getName().equals(Probe.connectivityCheckWebhookName(name)))
                                .toList());
    }

    private static Optional<Instant> unregisteredAt(HasMetadata configuration) {
        try {
            return Optional.ofNullable(
                            configuration.getMetadata().getAnnotations().get(UNREGISTERED_ANNOTATION))
                    .map(Instant::parse);
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    void write(List<WebhookEntry> entries, WebhookLocation webhookLocation, String caBundle) {
        apply(
                mutatingConfiguration(entries.stream()
                        .filter(WebhookEntry::mutates)
                        .map(entry -> toMutatingWebhook(entry, webhookLocation, caBundle))
                        .toList()),
                FIELD_MANAGER);
        ValidatingWebhookConfiguration validating = validatingConfiguration(entries.stream()
                .filter(entry -> !entry.mutates())
                .map(entry -> entry.toWebhook(webhookLocation, caBundle))
                .toList());
        if (webhookLocation instanceof WebhookLocation.InCluster inCluster) {
            validating.getMetadata().setAnnotations(Map.of(REGISTERED_BY_ANNOTATION, inCluster.pod()));
        }
        apply(validating, FIELD_MANAGER);
    }

    private MutatingWebhook toMutatingWebhook(WebhookEntry entry, WebhookLocation webhookLocation, String caBundle) {
        MutatingWebhook webhook = convert(entry.toWebhook(webhookLocation, caBundle), MutatingWebhook.class);
        webhook.setReinvocationPolicy(entry.reinvoked() ? "IfNeeded" : "Never");
        return webhook;
    }

    /** Writes the entries of a connectivity check, keeping the others. */
    void writeConnectivityCheckEntries(List<ValidatingWebhook> entries) {
        apply(validatingConfiguration(entries), FIELD_MANAGER + "-trial");
    }

    /**
     * Removes all entries, regardless of who edited them. The objects are kept, because the installation's RBAC rules
     * cover only them.
     */
    void removeAllEntries() {
        patchConfigurations("{\"webhooks\":null}");
    }

    /** Also records the time, which the replicas report when they are back. */
    void removeAllEntries(Instant now) {
        patchConfigurations("{\"metadata\":{\"annotations\":{\"%s\":\"%s\"}},\"webhooks\":null}"
                .formatted(UNREGISTERED_ANNOTATION, now));
    }

    /** Removes the entries that would only delay requests while no replica runs. Fails on a concurrent change. */
    void removeEntriesThatFailOpen() {
        client.resource(client.resource(mutatingConfiguration(List.of())).require())
                .edit(live -> {
                    live.getWebhooks().removeIf(entry -> failsOpen(entry.getFailurePolicy()));
                    return live;
                });
        client.resource(client.resource(validatingConfiguration(List.of())).require())
                .edit(live -> {
                    live.getWebhooks().removeIf(entry -> failsOpen(entry.getFailurePolicy()));
                    return live;
                });
    }

    private static boolean failsOpen(String failurePolicy) {
        return FailurePolicy.Ignore.name().equals(failurePolicy);
    }

    private void patchConfigurations(String patch) {
        for (HasMetadata each :
                List.<HasMetadata>of(mutatingConfiguration(List.of()), validatingConfiguration(List.of()))) {
            try {
                client.resource(each).patch(PatchContext.of(PatchType.JSON_MERGE), patch);
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                    throw e;
                }
            }
        }
    }

    void delete() {
        client.resource(mutatingConfiguration(List.of())).delete();
        client.resource(validatingConfiguration(List.of())).delete();
    }

    void createIfAbsent(WebhookLocation webhookLocation) {
        for (HasMetadata each :
                List.<HasMetadata>of(mutatingConfiguration(List.of()), validatingConfiguration(List.of()))) {
            if (client.resource(each).get() == null) {
                if (webhookLocation instanceof WebhookLocation.InCluster) {
                    ClusterRoleOwnership.setAsOwner(client, name + "-webhook", each);
                }
                client.resource(each).fieldManager(FIELD_MANAGER + "-owner").serverSideApply();
            }
        }
    }

    /** Applies a configuration. Its UID prevents recreating an object that was deleted in the meantime. */
    private <T extends HasMetadata> void apply(T configuration, String manager) {
        T existing = client.resource(configuration).get();
        if (existing == null) {
            throw new IllegalStateException(configuration.getKind() + " " + name + " was deleted");
        }
        configuration.getMetadata().setUid(existing.getMetadata().getUid());
        client.resource(configuration).fieldManager(manager).forceConflicts().serverSideApply();
    }

    private <T> T convert(Object entry, Class<T> type) {
        return client.getKubernetesSerialization().convertValue(entry, type);
    }

    private MutatingWebhookConfiguration mutatingConfiguration(List<MutatingWebhook> entries) {
        return new MutatingWebhookConfigurationBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .withWebhooks(entries)
                .build();
    }

    private ValidatingWebhookConfiguration validatingConfiguration(List<ValidatingWebhook> entries) {
        return new ValidatingWebhookConfigurationBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .withWebhooks(entries)
                .build();
    }
}
