package io.davit.operator.runtime.kubeconfig;

import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.operator.runtime.api.KubernetesJson;
import io.fabric8.kubernetes.api.model.ExecConfig;
import io.fabric8.kubernetes.api.model.ExecEnvVar;
import io.fabric8.kubernetes.api.model.NamedExtension;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Runs a kubeconfig's {@code exec} credential plugin. Its output is secret and never appears in messages.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/authentication/#client-go-credential-plugins">Credential
 *     plugins</a>
 */
final class CredentialPlugin {

    /** Long enough for a login in a browser. */
    private static final int TIMEOUT_MINUTES = 3;

    private static final int MAX_OUTPUT_BYTES = 1 << 20;

    /** The cluster's extension that is passed to the plugin. */
    private static final String EXEC_EXTENSION_NAME = "client.authentication.k8s.io/exec";

    private CredentialPlugin() {}

    /**
     * The credentials returned by the plugin.
     *
     * @param expiresAt the expiry time, or {@link Instant#MAX} if none was given
     */
    record ExecCredential(UserCredentials credentials, Instant expiresAt) {}

    static ExecCredential run(ExecConfig exec, KubeconfigCluster cluster, SourceFile kubeconfig) {
        String command = Objects.requireNonNullElse(exec.getCommand(), "");
        String plugin = "the credential plugin \"" + command + "\" in " + kubeconfig;
        if ("Always".equals(exec.getInteractiveMode())) {
            throw new KubeconfigException(
                    plugin + " needs a terminal", "use a kubeconfig with a certificate or a token", null);
        }
        Process process;
        try {
            process = newProcessBuilder(
                            command.contains("/") || command.contains(File.separator)
                                    ? kubeconfig.resolve(command).toString()
                                    : command,
                            exec,
                            cluster)
                    .start();
        } catch (IOException | IllegalArgumentException e) {
            throw new KubeconfigException(
                    plugin + " cannot be started",
                    ("is it installed? " + Objects.requireNonNullElse(exec.getInstallHint(), "")).strip(),
                    e);
        }
        try {
            return parseResponse(
                    CompletableFuture.supplyAsync(() -> readOutput(process, plugin), Thread::startVirtualThread)
                            .orTimeout(TIMEOUT_MINUTES, TimeUnit.MINUTES)
                            .join(),
                    plugin);
        } catch (CompletionException e) {
            throw e.getCause() instanceof KubeconfigException failure
                    ? failure
                    : new KubeconfigException(plugin + " timed out after " + TIMEOUT_MINUTES + " minutes", "", e);
        } finally {
            process.destroyForcibly();
        }
    }

    private static ProcessBuilder newProcessBuilder(String program, ExecConfig exec, KubeconfigCluster cluster) {
        List<String> commandLine = new ArrayList<>(List.of(program));
        Objects.requireNonNullElse(exec.getArgs(), List.<String>of())
                .forEach(argument -> commandLine.add(Objects.requireNonNullElse(argument, "")));
        ObjectNode request = Json.object()
                .put("apiVersion", Objects.requireNonNullElse(exec.getApiVersion(), ""))
                .put("kind", "ExecCredential");
        ObjectNode spec = request.putObject("spec").put("interactive", false);
        if (Boolean.TRUE.equals(exec.getProvideClusterInfo())) {
            spec.set("cluster", clusterInfo(cluster));
        }
        ProcessBuilder builder = new ProcessBuilder(commandLine).redirectError(ProcessBuilder.Redirect.INHERIT);
        for (ExecEnvVar each : Objects.requireNonNullElse(exec.getEnv(), List.<ExecEnvVar>of())) {
            builder.environment()
                    .put(
                            Objects.requireNonNullElse(each.getName(), ""),
                            Objects.requireNonNullElse(each.getValue(), ""));
        }
        builder.environment().put("KUBERNETES_EXEC_INFO", Json.text(request));
        return builder;
    }

    private static ObjectNode clusterInfo(KubeconfigCluster cluster) {
        ObjectNode info = Json.object().put("server", cluster.server().toString());
        if (!cluster.serverName().isEmpty()) {
            info.put("tls-server-name", cluster.serverName());
        }
        if (cluster.skipsTlsVerify()) {
            info.put("insecure-skip-tls-verify", true);
        }
        byte[] caData = cluster.readCaCertificates().getBytes(StandardCharsets.UTF_8);
        if (caData.length > 0) {
            info.put("certificate-authority-data", Base64.getEncoder().encodeToString(caData));
        }
        if (cluster.proxy() != null) {
            info.put("proxy-url", cluster.entry().getProxyUrl());
        }
        Objects.requireNonNullElse(cluster.entry().getExtensions(), List.<NamedExtension>of()).stream()
                .filter(each -> EXEC_EXTENSION_NAME.equals(each.getName()))
                .forEach(each -> info.set(
                        "config",
                        Json.parse(new KubernetesJson()
                                .mapper()
                                .valueToTree(each.getExtension())
                                .toString())));
        return info;
    }

    private static byte[] readOutput(Process process, String plugin) {
        try (InputStream out = process.getInputStream()) {
            process.getOutputStream().close();
            byte[] response = out.readNBytes(MAX_OUTPUT_BYTES);
            if (response.length < MAX_OUTPUT_BYTES && process.onExit().join().exitValue() != 0) {
                throw new KubeconfigException(plugin + " failed with exit code " + process.exitValue());
            }
            return response;
        } catch (IOException e) {
            throw new KubeconfigException("cannot read the output of " + plugin, "", e);
        }
    }

    private static ExecCredential parseResponse(byte[] response, String plugin) {
        JsonNode status;
        try {
            status = Json.parse(response).path("status");
        } catch (ApiException ignored) {
            throw new KubeconfigException(plugin + " did not return JSON");
        }
        if (!status.hasNonNull("token")
                && !(status.hasNonNull("clientCertificateData") && status.hasNonNull("clientKeyData"))) {
            throw new KubeconfigException(plugin + " returned neither a token nor a client certificate and key");
        }
        UserCredentials user = new UserCredentials(
                status.path("token").asString("").strip(),
                "",
                "",
                status.path("clientCertificateData").asString(""),
                status.path("clientKeyData").asString(""));
        if (user.hasInvalidToken()) {
            throw new KubeconfigException(plugin + " returned a token with a control character");
        }
        String expires = status.path("expirationTimestamp").asString("");
        try {
            return new ExecCredential(user, expires.isEmpty() ? Instant.MAX : Instant.parse(expires));
        } catch (DateTimeParseException e) {
            throw new KubeconfigException(plugin + " returned an invalid expirationTimestamp", "", e);
        }
    }
}
