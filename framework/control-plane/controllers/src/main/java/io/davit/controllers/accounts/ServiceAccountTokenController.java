package io.davit.controllers.accounts;

import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Populates Secrets of type {@code kubernetes.io/service-account-token} with a token for their service account, and
 * deletes those whose account no longer exists.
 *
 * <p>The token is valid only while its Secret exists. Kubernetes' tokens never expire; this one expires after 136
 * years, the maximum that can be requested.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/configuration/secret/#serviceaccount-token-secrets">ServiceAccount
 *     token Secrets</a>
 */
public final class ServiceAccountTokenController implements Controller {

    static final String TOKEN_SECRET_FIELD_SELECTOR = "type=kubernetes.io/service-account-token";
    private static final String ACCOUNT_NAME_ANNOTATION = "kubernetes.io/service-account.name";
    private static final String ACCOUNT_UID_ANNOTATION = "kubernetes.io/service-account.uid";
    private static final String TOKEN_KEY = "token";
    private static final long MAX_EXPIRATION_SECONDS = 1L << 32;

    @Override
    public String name() {
        return "serviceaccount-token-controller";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<Secret> secrets = cluster.watch(cluster.cache(Secret.class, "", TOKEN_SECRET_FIELD_SELECTOR));
        Cache<ServiceAccount> accounts = cluster.watchAll(
                ServiceAccount.class,
                account -> secrets.all().stream()
                        .filter(secret -> serviceAccountKeyOf(secret).equals(Key.of(account)))
                        .map(Key::of)
                        .toList());
        String rootCa =
                RootCaPublisher.readRootCa(cluster.client().getConfiguration()).orElse("");
        return key -> {
            Secret secret = secrets.get(key).orElse(null);
            if (secret != null && !secret.isMarkedForDeletion()) {
                syncSecret(
                        cluster,
                        secret,
                        accounts.get(serviceAccountKeyOf(secret)).orElse(null),
                        rootCa);
            }
            return Result.done();
        };
    }

    static Key serviceAccountKeyOf(Secret secret) {
        return new Key(
                secret.getMetadata().getNamespace(),
                secret.getMetadata().getAnnotations().getOrDefault(ACCOUNT_NAME_ANNOTATION, ""));
    }

    private static void syncSecret(
            Cluster cluster, Secret secret, @Nullable ServiceAccount cachedAccount, String rootCa) {
        KubernetesClient client = cluster.client();
        String uid = secret.getMetadata().getAnnotations().getOrDefault(ACCOUNT_UID_ANNOTATION, "");
        // The cache may see the Secret before its account, including an account that replaces another.
        ServiceAccount account = cachedAccount == null
                        || (!uid.isEmpty()
                                && !uid.equals(cachedAccount.getMetadata().getUid()))
                ? client.serviceAccounts()
                        .inNamespace(serviceAccountKeyOf(secret).namespace())
                        .withName(serviceAccountKeyOf(secret).name())
                        .get()
                : cachedAccount;
        if (account == null
                || (!uid.isEmpty() && !uid.equals(account.getMetadata().getUid()))) {
            cluster.api().deleteUnchanged(secret, DeletionPropagation.BACKGROUND);
            return;
        }
        Map<String, String> data = secret.getData() == null ? Map.of() : secret.getData();
        Secret filled = new SecretBuilder(secret)
                .editMetadata()
                .addToAnnotations(ACCOUNT_UID_ANNOTATION, account.getMetadata().getUid())
                .endMetadata()
                .addToData("ca.crt", base64(rootCa))
                .addToData("namespace", base64(secret.getMetadata().getNamespace()))
                .addToData(
                        TOKEN_KEY,
                        data.containsKey(TOKEN_KEY)
                                ? data.get(TOKEN_KEY)
                                : base64(requestToken(client, secret, account)))
                .build();
        if (!filled.equals(secret)) {
            client.resource(filled).update();
        }
    }

    private static String requestToken(KubernetesClient client, Secret secret, ServiceAccount account) {
        return client.serviceAccounts()
                .resource(account)
                .tokenRequest(new TokenRequestBuilder()
                        .withNewSpec()
                        .withExpirationSeconds(MAX_EXPIRATION_SECONDS)
                        .withNewBoundObjectRef()
                        .withApiVersion("v1")
                        .withKind("Secret")
                        .withName(secret.getMetadata().getName())
                        .withUid(secret.getMetadata().getUid())
                        .endBoundObjectRef()
                        .endSpec()
                        .build())
                .getStatus()
                .getToken();
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
