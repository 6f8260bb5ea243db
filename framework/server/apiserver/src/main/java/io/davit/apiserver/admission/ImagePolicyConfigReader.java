package io.davit.apiserver.admission;

import io.davit.apiserver.images.ImagePolicyWebhookClient;
import io.davit.apiserver.webhook.WebhookTarget;
import io.davit.model.configuration.Section;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Parses the configuration of ImagePolicyWebhook. */
final class ImagePolicyConfigReader {

    private static final int MAX_TTL_SECONDS = 1800;

    private ImagePolicyConfigReader() {}

    /** Returns null if the configuration is invalid. */
    static ImagePolicyWebhookClient.@Nullable Settings read(Section configuration, AdmissionFiles files) {
        Section policy = configuration.section("imagePolicy");
        configuration.end();
        String file = policy.text("kubeConfigFile");
        Duration allowTtl = readTtl(policy, "allowTTL", Duration.ofMinutes(5));
        Duration denyTtl = readTtl(policy, "denyTTL", Duration.ofSeconds(30));
        boolean allowsFailures = policy.flag("defaultAllow");
        // a failed connection is retried once, without backoff
        policy.has("retryBackoff");
        policy.end();
        if (file.isEmpty()) {
            policy.errors().required(policy.at("kubeConfigFile"), "must reference the webhook's kubeconfig");
            return null;
        }
        try {
            WebhookTarget target = files.readWebhookTarget(Path.of(file));
            if (!"https".equals(target.server().getScheme())) {
                policy.errors()
                        .invalid(
                                policy.at("kubeConfigFile"),
                                file,
                                "the image policy webhook's URL must begin with https");
            }
            return new ImagePolicyWebhookClient.Settings(target, allowTtl, denyTtl, allowsFailures);
        } catch (RuntimeException e) {
            policy.errors().invalid(policy.at("kubeConfigFile"), file, String.valueOf(e.getMessage()));
            return null;
        }
    }

    /** Reads a TTL between one second and 30 minutes; -1 disables caching, and 0 selects the default. */
    private static Duration readTtl(Section policy, String name, Duration defaultValue) {
        long seconds = policy.number(name, 0);
        if (seconds < -1 || seconds > MAX_TTL_SECONDS) {
            policy.errors()
                    .invalid(
                            policy.at(name),
                            seconds,
                            "must be between 1 and " + MAX_TTL_SECONDS + " seconds, or -1 to disable caching");
        }
        return seconds == 0 ? defaultValue : Duration.ofSeconds(Math.max(0, seconds));
    }
}
