package io.davit.app.up.flags;

import io.davit.apiserver.authorization.Authorization;
import io.davit.apiserver.authorization.AuthorizerType;
import io.davit.apiserver.configuration.ConfigurationException;
import io.davit.apiserver.files.TextFiles;
import io.davit.app.cli.CommandException;
import io.davit.app.cli.DurationFlag;
import io.davit.app.help.OptionGroup;
import io.davit.app.help.OptionGroup.Heading;
import io.davit.model.json.Json;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The {@code davit up} options for authorization, named after kube-apiserver's flags. */
@OptionGroup(Heading.AUTHORIZATION)
final class AuthorizationFlags {

    private static final String WEBHOOK_MODE = AuthorizerType.WEBHOOK.value();

    @Option(
            names = "--authorization-mode",
            paramLabel = "MODES",
            split = ",",
            description = "An ordered list of authorizers: RBAC, Node, Webhook, AlwaysAllow, AlwaysDeny"
                    + " (default: Node,RBAC).")
    private List<String> modes = List.of();

    @Option(
            names = "--authorization-config",
            paramLabel = "FILE",
            description = "An AuthorizationConfiguration, which also supports multiple webhooks.")
    private @Nullable Path configFile;

    @Option(
            names = "--authorization-webhook-config-file",
            paramLabel = "FILE",
            description = "A kubeconfig file that defines the webhook for mode Webhook.")
    private @Nullable Path webhookConfigFile;

    @Option(
            names = "--authorization-webhook-version",
            paramLabel = "VERSION",
            description = "The webhook's authorization.k8s.io API version: v1 or v1beta1 (default: v1beta1).")
    private @Nullable String webhookVersion;

    @Option(
            names = "--authorization-webhook-cache-authorized-ttl",
            paramLabel = "TIME",
            description = "How long to cache the webhook's 'authorized' responses (default: 5m).")
    private @Nullable String authorizedTtl;

    @Option(
            names = "--authorization-webhook-cache-unauthorized-ttl",
            paramLabel = "TIME",
            description = "How long to cache the webhook's 'unauthorized' responses (default: 30s).")
    private @Nullable String unauthorizedTtl;

    /** Reads the referenced files, so that errors are reported before anything is opened. */
    Authorization toAuthorization() {
        Path file = configFile;
        if (file != null) {
            if (!modes.isEmpty()
                    || webhookConfigFile != null
                    || webhookVersion != null
                    || authorizedTtl != null
                    || unauthorizedTtl != null) {
                throw new CommandException("--authorization-config can not be specified when --authorization-mode or"
                        + " --authorization-webhook-* flags are defined: configure everything in the file");
            }
            String name = "the authorization configuration";
            return watchConfiguration(name + " " + file, () -> TextFiles.read(name, file));
        }
        validateFlags();
        if (modes.isEmpty()) {
            return Authorization.USUAL;
        }
        String text = Json.text(toConfigurationJson());
        return watchConfiguration("--authorization-mode", () -> text);
    }

    private static Authorization watchConfiguration(String description, Supplier<String> text) {
        try {
            return Authorization.follow(text, WebhookConfigReader::read, Clock.systemUTC());
        } catch (ConfigurationException e) {
            throw new CommandException(description + " cannot be used: " + e.getMessage(), e);
        }
    }

    private void validateFlags() {
        Set<String> seen = new HashSet<>();
        for (String mode : modes) {
            if (AuthorizerType.fromValue(mode) == null) {
                throw new CommandException(
                        "authorization-mode " + Json.quote(mode) + " is not a valid mode: must be one of "
                                + String.join(
                                        ", ",
                                        Arrays.stream(AuthorizerType.values())
                                                .map(AuthorizerType::value)
                                                .toList()));
            }
            if (!seen.add(mode)) {
                throw new CommandException("--authorization-mode lists " + mode + " twice");
            }
        }
        if (modes.contains(WEBHOOK_MODE) && webhookConfigFile == null) {
            throw new CommandException("--authorization-mode Webhook needs --authorization-webhook-config-file");
        }
        if (!modes.contains(WEBHOOK_MODE) && webhookConfigFile != null) {
            throw new CommandException("cannot specify --authorization-webhook-config-file without mode Webhook");
        }
        if (webhookConfigFile != null) {
            WebhookConfigReader.read("--authorization-webhook-config-file", webhookConfigFile);
        }
        if (webhookVersion != null && !List.of("v1", "v1beta1").contains(webhookVersion)) {
            throw new CommandException("--authorization-webhook-version must be v1 or v1beta1, not " + webhookVersion);
        }
    }

    private ObjectNode toConfigurationJson() {
        ObjectNode root =
                Json.object().put("apiVersion", "apiserver.config.k8s.io/v1").put("kind", "AuthorizationConfiguration");
        ArrayNode authorizers = root.putArray("authorizers");
        for (String mode : modes) {
            ObjectNode entry = authorizers.addObject().put("type", mode).put("name", mode.toLowerCase(Locale.ROOT));
            Path file = webhookConfigFile;
            if (mode.equals(WEBHOOK_MODE) && file != null) {
                ObjectNode settings = entry.putObject("webhook")
                        .put("timeout", "30s")
                        .put("failurePolicy", "NoOpinion")
                        .put("subjectAccessReviewVersion", webhookVersion == null ? "v1beta1" : webhookVersion);
                setCacheTtl(settings, "authorizedTTL", "cacheAuthorizedRequests", authorizedTtl);
                setCacheTtl(settings, "unauthorizedTTL", "cacheUnauthorizedRequests", unauthorizedTtl);
                settings.putObject("connectionInfo")
                        .put("type", "KubeConfigFile")
                        .put("kubeConfigFile", file.toAbsolutePath().toString());
            }
        }
        return root;
    }

    /**
     * Sets a cache TTL. A flag value of zero disables caching, which the configuration file expresses with a separate
     * field.
     */
    private static void setCacheTtl(ObjectNode settings, String ttlField, String enabledField, @Nullable String value) {
        if (value == null) {
            return;
        }
        Duration duration = DurationFlag.parse("--authorization-webhook-cache-…", value);
        settings.put(ttlField, duration.toNanos() + "ns").put(enabledField, !duration.isZero());
    }
}
