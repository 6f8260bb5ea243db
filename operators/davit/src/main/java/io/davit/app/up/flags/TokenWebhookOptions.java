package io.davit.app.up.flags;

import io.davit.apiserver.security.Authenticator;
import io.davit.apiserver.security.CachingTokenAuthenticator;
import io.davit.apiserver.security.WebhookTokenAuthenticator;
import io.davit.apiserver.webhook.WebhookTarget;
import io.davit.app.cli.CommandException;
import io.davit.app.cli.DurationFlag;
import io.davit.app.help.OptionGroup;
import io.davit.app.help.OptionGroup.Heading;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for webhook token authentication. */
@OptionGroup(Heading.AUTHENTICATION)
final class TokenWebhookOptions {

    @Option(
            names = "--authentication-token-webhook-config-file",
            paramLabel = "FILE",
            description = "A kubeconfig file that defines the token authentication webhook.")
    private @Nullable Path configFile;

    @Option(
            names = "--authentication-token-webhook-cache-ttl",
            paramLabel = "TIME",
            description = "How long to cache the webhook's responses (default: 2m).")
    private String cacheTtl = "2m";

    @Option(
            names = "--authentication-token-webhook-version",
            paramLabel = "VERSION",
            description = "The webhook's authentication.k8s.io API version: v1 or v1beta1 (default: v1beta1).")
    private String apiVersion = "v1beta1";

    List<Authenticator> createAuthenticators() {
        if (configFile == null) {
            return List.of();
        }
        if (!List.of("v1", "v1beta1").contains(apiVersion)) {
            throw new CommandException(
                    "--authentication-token-webhook-version must be v1 or v1beta1, not " + apiVersion);
        }
        WebhookTarget target = WebhookConfigReader.read("--authentication-token-webhook-config-file", configFile);
        if (!target.server().getScheme().equals("https")) {
            throw new CommandException(
                    "the server in " + configFile + " would receive tokens in plain text: its URL must use https");
        }
        WebhookTokenAuthenticator webhook = new WebhookTokenAuthenticator(target, apiVersion);
        Duration time = DurationFlag.parse("--authentication-token-webhook-cache-ttl", cacheTtl);
        return List.of(new CachingTokenAuthenticator(webhook, time, time, Clock.systemUTC()));
    }
}
