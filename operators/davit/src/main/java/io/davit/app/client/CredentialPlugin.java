package io.davit.app.client;

import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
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
    private static final int MINUTES = 3;

    private static final int MAX_BYTES = 1 << 20;

    private CredentialPlugin() {}

    /**
     * The credentials returned by the plugin.
     *
     * @param user the credentials, in the format of a kubeconfig user entry
     * @param expires the expiry time, or {@link Instant#MAX} if none was given
     */
    record Answer(JsonNode user, Instant expires) {}

    static Answer run(JsonNode exec, JsonNode cluster, Path kubeconfig) {
        String command = exec.path("command").asString("");
        String plugin = "the credential plugin \"" + command + "\" in the kubeconfig " + kubeconfig;
        if (exec.path("interactiveMode").asString("").equals("Always")) {
            throw new ClientException(plugin + " needs a terminal: use a kubeconfig with a certificate or a token");
        }
        Process process;
        try {
            process = describe(exec, cluster, kubeconfig).start();
        } catch (IOException | IllegalArgumentException e) {
            throw new ClientException(
                    (plugin + " cannot be started: is it installed? "
                                    + exec.path("installHint").asString(""))
                            .strip(),
                    e);
        }
        try {
            return read(
                    CompletableFuture.supplyAsync(() -> output(process, plugin), Thread::startVirtualThread)
                            .orTimeout(MINUTES, TimeUnit.MINUTES)
                            .join(),
                    plugin);
        } catch (CompletionException e) {
            throw e.getCause() instanceof ClientException failure
                    ? failure
                    : new ClientException(plugin + " timed out after " + MINUTES + " minutes", e);
        } finally {
            process.destroyForcibly();
        }
    }

    private static ProcessBuilder describe(JsonNode exec, JsonNode cluster, Path kubeconfig) {
        String command = exec.path("command").asString("");
        List<String> words = new ArrayList<>();
        words.add(
                command.contains("/")
                        ? kubeconfig.toAbsolutePath().resolveSibling(command).toString()
                        : command);
        exec.path("args").forEach(argument -> words.add(argument.asString("")));
        ObjectNode request = Json.object()
                .put("apiVersion", exec.path("apiVersion").asString(""))
                .put("kind", "ExecCredential");
        ObjectNode spec = request.putObject("spec").put("interactive", false);
        if (exec.path("provideClusterInfo").asBoolean(false)) {
            spec.set("cluster", cluster);
        }
        ProcessBuilder builder = new ProcessBuilder(words).redirectError(ProcessBuilder.Redirect.INHERIT);
        exec.path("env")
                .forEach(each -> builder.environment()
                        .put(each.path("name").asString(""), each.path("value").asString("")));
        builder.environment().put("KUBERNETES_EXEC_INFO", Json.text(request));
        return builder;
    }

    private static byte[] output(Process process, String plugin) {
        try (InputStream out = process.getInputStream()) {
            process.getOutputStream().close();
            byte[] answer = out.readNBytes(MAX_BYTES);
            if (answer.length < MAX_BYTES && process.onExit().join().exitValue() != 0) {
                throw new ClientException(plugin + " failed with exit code " + process.exitValue());
            }
            return answer;
        } catch (IOException e) {
            throw new ClientException("cannot read the output of " + plugin, e);
        }
    }

    private static Answer read(byte[] answer, String plugin) {
        JsonNode status;
        try {
            status = Json.parse(answer).path("status");
        } catch (ApiException _) {
            throw new ClientException(plugin + " did not return JSON");
        }
        if (!status.hasNonNull("token")
                && !(status.hasNonNull("clientCertificateData") && status.hasNonNull("clientKeyData"))) {
            throw new ClientException(plugin + " returned neither a token nor a client certificate and key");
        }
        JsonNode user = Json.object()
                .put("token", status.path("token").asString(""))
                .put("client-certificate-data", base64(status.path("clientCertificateData")))
                .put("client-key-data", base64(status.path("clientKeyData")));
        String expires = status.path("expirationTimestamp").asString("");
        try {
            return new Answer(user, expires.isEmpty() ? Instant.MAX : Instant.parse(expires));
        } catch (DateTimeParseException e) {
            throw new ClientException(plugin + " returned an invalid expirationTimestamp", e);
        }
    }

    private static String base64(JsonNode pem) {
        return Base64.getEncoder().encodeToString(pem.asString("").getBytes(StandardCharsets.UTF_8));
    }
}
