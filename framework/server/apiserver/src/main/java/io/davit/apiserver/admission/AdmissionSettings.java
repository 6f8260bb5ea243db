package io.davit.apiserver.admission;

import io.davit.apiserver.images.ImagePolicyWebhookClient;
import io.davit.apiserver.webhook.WebhookUsers;
import io.davit.registry.extension.PluginSettings;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A parsed AdmissionConfiguration.
 *
 * @param images the ImagePolicyWebhook backend; null if it is not configured
 * @param webhookUsers the server's client credentials for admission webhooks, by admission plugin name
 */
public record AdmissionSettings(
        PluginSettings plugins,
        ImagePolicyWebhookClient.@Nullable Settings images,
        Map<String, WebhookUsers> webhookUsers) {

    public static final AdmissionSettings NONE = new AdmissionSettings(PluginSettings.NONE, null, Map.of());

    public AdmissionSettings {
        webhookUsers = Map.copyOf(webhookUsers);
    }
}
