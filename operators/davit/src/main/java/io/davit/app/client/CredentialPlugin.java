package io.davit.app.client;

import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The program that a kubeconfig's user gets credentials from. It is given no input; its messages go to stderr.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/authentication/#client-go-credential-plugins">Credential plugins</a>
 */
final class CredentialPlugin {

    /** Long enough for a sign-in in a browser. */
    private static final int PATIENCE_MINUTES = 3;

    private static final Duration RENEW_BEFORE = Duration.ofSeconds(10);

    private final JsonNode exec;
    private final String command;
    private final Clock clock;
    private JsonNode user = Json.object();
    private Instant renewAt = Instant.MIN;

    /** @param exec as the kubeconfig has it, beside which a command with a relative path is looked for */
    CredentialPlugin(JsonNode exec, Path kubeconfig, Clock clock) {
        String named = exec.path("command").asString("");
        this.exec = exec;
        this.command = named.contains(File.separator)
                ? kubeconfig.toAbsolutePath().resolveSibling(named).toString()
                : named;
        this.clock = clock;
    }

    /** The present credentials, in the form of a kubeconfig's user. */
    synchronized JsonNode user() {
        if (!clock.instant().isBefore(renewAt)) {
            try {
                JsonNode status = Json.parse(run()).path("status");
                String end = status.path("expirationTimestamp").asString("");
                user = asUser(status);
                renewAt = end.isEmpty() ? Instant.MAX : Instant.parse(end).minus(RENEW_BEFORE);
            } catch (ApiException | DateTimeParseException e) {
                // without the cause, which may quote a token
                throw failed("printed no ExecCredential");
            }
        }
        return user;
    }

    private JsonNode asUser(JsonNode status) {
        if (!status.has("token") && !status.has("clientCertificateData")) {
            throw failed("printed neither a token nor a certificate");
        }
        return Json.object()
                .put("token", status.path("token").asString(""))
                .put("client-certificate-data", base64(status.path("clientCertificateData")))
                .put("client-key-data", base64(status.path("clientKeyData")));
    }

    private byte[] run() {
        try {
            Process process = builder().start();
            CompletableFuture.delayedExecutor(PATIENCE_MINUTES, TimeUnit.MINUTES)
                    .execute(process::destroy);
            process.getOutputStream().close();
            try (InputStream out = process.getInputStream()) {
                byte[] printed = out.readAllBytes();
                int code = process.onExit().join().exitValue();
                if (code != 0) {
                    throw failed("ended with exit code " + code);
                }
                return printed;
            }
        } catch (IOException e) {
            throw failed("cannot be run: " + exec.path("installHint").asString(String.valueOf(e.getMessage())));
        }
    }

    private ProcessBuilder builder() {
        List<String> words = new ArrayList<>(List.of(command));
        exec.path("args").forEach(word -> words.add(word.asString("")));
        ProcessBuilder builder = new ProcessBuilder(words).redirectError(ProcessBuilder.Redirect.INHERIT);
        for (JsonNode variable : exec.path("env")) {
            builder.environment()
                    .put(
                            variable.path("name").asString(""),
                            variable.path("value").asString(""));
        }
        ObjectNode request = Json.object()
                .put("apiVersion", exec.path("apiVersion").asString(""))
                .put("kind", "ExecCredential");
        request.putObject("spec").put("interactive", false);
        builder.environment().put("KUBERNETES_EXEC_INFO", Json.text(request));
        return builder;
    }

    private ClientException failed(String how) {
        return new ClientException("the kubeconfig's credential plugin " + Json.quote(command) + " " + how);
    }

    private static String base64(JsonNode pem) {
        return Base64.getEncoder().encodeToString(pem.asString("").getBytes(StandardCharsets.UTF_8));
    }
}
