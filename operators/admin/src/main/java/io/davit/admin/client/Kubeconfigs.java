package io.davit.admin.client;

import io.davit.apiserver.webhook.WebhookUsers;
import io.davit.operator.runtime.kubeconfig.KubeconfigCluster;
import io.davit.operator.runtime.kubeconfig.KubeconfigContext;
import io.davit.operator.runtime.kubeconfig.KubeconfigException;
import io.davit.operator.runtime.kubeconfig.KubeconfigFiles;
import io.davit.operator.runtime.kubeconfig.KubeconfigUser;
import io.davit.operator.runtime.kubeconfig.UserCredentials;
import io.davit.pki.Credential;
import io.davit.pki.Pem;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Turns {@link KubeconfigFiles} into what commands and the server need. Failures are {@link ClientException}s. */
public final class Kubeconfigs {

    private Kubeconfigs() {}

    /**
     * Reads a user's files as kubectl does, and runs the credential plugin.
     *
     * @param context null for the current context
     * @param impersonatedUser the user to impersonate instead of the kubeconfig's {@code as}, or empty
     */
    public static ClientConfig loadForUser(
            List<Path> files, @Nullable String context, String impersonatedUser, Clock clock) {
        return translateErrors(() -> {
            KubeconfigFiles merged = read(files);
            return toClientConfig(merged, merged.resolveContext(context, impersonatedUser, clock));
        });
    }

    /** Like {@link #loadForUser}, but reads no credentials and runs no credential plugin. */
    public static ClientConfig loadWithoutCredentials(
            List<Path> files, @Nullable String context, String impersonatedUser) {
        return translateErrors(() -> {
            KubeconfigFiles merged = read(files);
            return toClientConfig(
                    merged,
                    merged.resolveContext(context, impersonatedUser, Clock.systemUTC())
                            .withToken(""));
        });
    }

    static ClientConfig loadForServer(Path file) {
        return translateErrors(() -> {
            KubeconfigFiles kubeconfig = read(List.of(file));
            KubeconfigContext context = kubeconfig.resolveContext(null, "", Clock.systemUTC());
            requireNoExecPlugin(context.user());
            if (!context.impersonation().isEmpty()) {
                throw new ClientException(kubeconfig + " uses impersonation (as), which is not supported here");
            }
            return toClientConfig(kubeconfig, context);
        });
    }

    /**
     * Returns the credentials for admission webhooks, by user name. The current context's user is also mapped to {@code
     * *}, unless another user has that name.
     */
    public static Map<String, WebhookUsers.User> loadWebhookUsers(Path file) {
        return translateErrors(() -> {
            KubeconfigFiles kubeconfig = read(List.of(file));
            Map<String, WebhookUsers.User> users = new HashMap<>();
            kubeconfig.users().forEach((name, user) -> {
                requireNoExecPlugin(user);
                requireNoAuthProvider(user);
                UserCredentials credentials = user.readCredentials();
                users.put(
                        name,
                        new WebhookUsers.User(
                                parseClientCertificate(credentials, user), credentials.authorizationHeader()));
            });
            kubeconfig.currentUserName().map(users::get).ifPresent(current -> users.putIfAbsent("*", current));
            return users;
        });
    }

    private static KubeconfigFiles read(List<Path> files) {
        if (files.stream().allMatch(Files::notExists)) {
            throw new ClientException("the kubeconfig " + files.getFirst()
                    + " does not exist: create one with ./davit up, or specify one with --kubeconfig");
        }
        return KubeconfigFiles.read(files);
    }

    private static ClientConfig toClientConfig(KubeconfigFiles files, KubeconfigContext context) {
        requireNoAuthProvider(context.user());
        KubeconfigCluster cluster = context.cluster();
        List<X509Certificate> caCertificates = parseCaCertificates(cluster, files);
        UserCredentials credentials = context.credentials();
        return new ClientConfig(
                cluster.server(),
                caCertificates,
                cluster.skipsTlsVerify(),
                parseClientCertificate(credentials, context.user()),
                credentials.token(),
                context.namespace().isEmpty() ? "default" : context.namespace(),
                new ClientConfig.KubeconfigSource(context, credentials));
    }

    private static void requireNoExecPlugin(KubeconfigUser user) {
        if (user.hasExecPlugin()) {
            throw new ClientException(
                    user.sourceDescription()
                            + " uses an exec credential plugin, which is not supported here: use a client certificate or a token");
        }
    }

    private static void requireNoAuthProvider(KubeconfigUser user) {
        if (user.hasAuthProvider()) {
            throw new ClientException(
                    user.sourceDescription()
                            + " uses the deprecated auth-provider, which is not supported: use an exec credential plugin, a client certificate or a token");
        }
    }

    private static List<X509Certificate> parseCaCertificates(KubeconfigCluster cluster, KubeconfigFiles files) {
        String pem = cluster.readCaCertificates();
        try {
            return pem.isEmpty() ? List.of() : Pem.certificates(pem.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new ClientException("the CA certificate in " + files + " cannot be used: " + e.getMessage(), e);
        }
    }

    static @Nullable Credential parseClientCertificate(UserCredentials credentials, KubeconfigUser user) {
        if (credentials.certificatePem().isEmpty()) {
            return null;
        }
        try {
            return Credential.fromPem(
                    credentials.certificatePem().getBytes(StandardCharsets.UTF_8),
                    credentials.privateKeyPem().getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new ClientException(
                    "the client certificate in " + user.sourceDescription() + " cannot be used: " + e.getMessage(), e);
        }
    }

    static <T> T translateErrors(Supplier<T> step) {
        try {
            return step.get();
        } catch (KubeconfigException e) {
            throw new ClientException(String.valueOf(e.getMessage()), e);
        }
    }
}
