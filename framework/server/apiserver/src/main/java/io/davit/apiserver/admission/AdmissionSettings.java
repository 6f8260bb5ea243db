package io.davit.apiserver.admission;

import io.davit.apiserver.images.ImageReviews;
import io.davit.apiserver.webhook.WebhookUsers;
import io.davit.registry.extension.PluginSettings;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What an AdmissionConfiguration says.
 *
 * @param images whom ImagePolicyWebhook asks; null when it has no settings
 * @param webhookUsers who the server is to admission webhooks, by the name of the plugin that calls them
 */
public record AdmissionSettings(
        PluginSettings plugins, ImageReviews.@Nullable Settings images, Map<String, WebhookUsers> webhookUsers) {

    public static final AdmissionSettings NONE = new AdmissionSettings(PluginSettings.NONE, null, Map.of());

    public AdmissionSettings {
        webhookUsers = Map.copyOf(webhookUsers);
    }
}
