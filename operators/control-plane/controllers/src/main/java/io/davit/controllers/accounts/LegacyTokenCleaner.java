package io.davit.controllers.accounts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.controllers.workloads.ControllerClient;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Period;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Cleans up auto-generated legacy service account tokens: they are invalidated after one year without use, and deleted
 * after another. Manually created Secrets are kept.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/service-accounts-admin/#legacy-serviceaccount-token-cleaner">Legacy
 *     token cleaner</a>
 */
public final class LegacyTokenCleaner implements Controller {

    private static final String TRACKING = "kube-apiserver-legacy-service-account-token-tracking";
    private static final String LAST_USED = "kubernetes.io/legacy-token-last-used";
    private static final String INVALID_SINCE = "kubernetes.io/legacy-token-invalid-since";
    private static final Period LONG = Period.ofYears(1);

    /** The single queue key for all tokens. */
    private static final Key ALL = new Key(null, "tokens");

    @Override
    public String name() {
        return "legacy-serviceaccount-token-cleaner-controller";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<Secret> secrets = cluster.cache(Secret.class, "", ServiceAccountTokenController.SELECTOR);
        Cache<ServiceAccount> accounts = cluster.cache(ServiceAccount.class);
        Cache<Pod> pods = cluster.cache(Pod.class);
        ControllerClient controllerClient = new ControllerClient(cluster.api());
        cluster.enqueue(ALL);
        return key -> {
            LocalDate today = LocalDate.ofInstant(cluster.now(), ZoneOffset.UTC);
            if (trackedSince(cluster)
                    .filter(since -> since.isBefore(today.minus(LONG)))
                    .isPresent()) {
                for (Secret secret : secrets.all()) {
                    boolean required = !isAutomatic(secret, accounts)
                            || pods.all().stream().anyMatch(pod -> uses(cluster, pod, secret));
                    switch (decide(secret, today, required)) {
                        case STAYS -> {}
                        case IS_REFUSED -> controllerClient.patchMetadata(secret, rejected(today));
                        case GOES -> cluster.api().deleteUnchanged(secret, DeletionPropagation.BACKGROUND);
                    }
                }
            }
            return Result.requeueAfter(Duration.ofDays(1));
        };
    }

    private static Optional<LocalDate> trackedSince(Cluster cluster) {
        return cluster.api()
                .get(ConfigMap.class, "kube-system", TRACKING)
                .map(ConfigMap::getData)
                .flatMap(data -> day(data.get("since")));
    }

    private static ObjectNode rejected(LocalDate today) {
        ObjectNode metadata = JsonNodeFactory.instance.objectNode();
        metadata.putObject("labels").put(INVALID_SINCE, today.toString());
        return metadata;
    }

    /** The action to take on a token. */
    enum Action {
        STAYS,
        IS_REFUSED,
        GOES
    }

    /**
     * @param required whether it was created manually or a pod mounts it
     */
    static Action decide(Secret secret, LocalDate today, boolean required) {
        LocalDate limit = today.minus(LONG);
        Map<String, String> labels =
                Objects.requireNonNullElse(secret.getMetadata().getLabels(), Map.of());
        LocalDate created =
                LocalDate.ofInstant(Instant.parse(secret.getMetadata().getCreationTimestamp()), ZoneOffset.UTC);
        boolean used = labels.containsKey(LAST_USED)
                && day(labels.get(LAST_USED)).filter(day -> day.isBefore(limit)).isEmpty();
        if (required || used || !created.isBefore(limit)) {
            return Action.STAYS;
        }
        return day(labels.get(INVALID_SINCE))
                .map(day -> day.isBefore(limit) ? Action.GOES : Action.STAYS)
                .orElse(Action.IS_REFUSED);
    }

    private static Optional<LocalDate> day(@Nullable String text) {
        try {
            return Optional.ofNullable(text).map(LocalDate::parse);
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /** Returns whether a Secret was auto-generated, in which case its service account references it. */
    private static boolean isAutomatic(Secret secret, Cache<ServiceAccount> accounts) {
        return accounts.get(ServiceAccountTokenController.accountOf(secret)).stream()
                .flatMap(account -> account.getSecrets().stream())
                .anyMatch(each -> secret.getMetadata().getName().equals(each.getName()));
    }

    private static boolean uses(Cluster cluster, Pod pod, Secret secret) {
        if (!secret.getMetadata().getNamespace().equals(pod.getMetadata().getNamespace())) {
            return false;
        }
        JsonNode spec = cluster.api().toTree(pod.getSpec());
        return Stream.of("secret", "secretRef", "secretKeyRef", "imagePullSecrets")
                .flatMap(field -> spec.findValues(field).stream())
                .flatMap(reference -> Stream.concat(
                        reference.findValuesAsText("name").stream(), reference.findValuesAsText("secretName").stream()))
                .anyMatch(secret.getMetadata().getName()::equals);
    }
}
