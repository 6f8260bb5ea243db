package io.davit.apiserver.admission;

import io.davit.apiserver.configuration.ConfigurationException;
import io.davit.apiserver.configuration.ConfigurationParser;
import io.davit.apiserver.images.ImageReviews;
import io.davit.apiserver.webhook.WebhookUsers;
import io.davit.model.configuration.Section;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.registry.extension.PluginSettings;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Parses an AdmissionConfiguration file in kube-apiserver's format.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/config-api/apiserver-config.v1/#apiserver-config-k8s-io-v1-AdmissionConfiguration">
 *     AdmissionConfiguration</a>
 */
public final class AdmissionConfiguration {

    private static final String IMAGES = "ImagePolicyWebhook";
    private static final String SECURITY = "PodSecurity";
    private static final String SELECTORS = "PodNodeSelector";
    private static final String TOLERATIONS = "PodTolerationRestriction";
    private static final String EVENTS = "EventRateLimit";
    private static final String QUOTAS = "ResourceQuota";
    private static final String MUTATING = "MutatingAdmissionWebhook";
    private static final String VALIDATING = "ValidatingAdmissionWebhook";
    private static final List<String> CONFIGURABLE =
            List.of(EVENTS, IMAGES, MUTATING, SELECTORS, SECURITY, TOLERATIONS, QUOTAS, VALIDATING);

    private static final String GROUP = "apiserver.config.k8s.io/";

    private final AdmissionFiles files;
    private final FieldErrors errors = new FieldErrors();
    private final Map<String, Section> plugins = new HashMap<>();

    private AdmissionConfiguration(AdmissionFiles files) {
        this.files = files;
    }

    /**
     * @throws ConfigurationException listing all errors
     */
    public static AdmissionSettings parse(String text, AdmissionFiles files) {
        return new AdmissionConfiguration(files).read(text);
    }

    private AdmissionSettings read(String text) {
        Section root = ConfigurationParser.read(text, "AdmissionConfiguration", errors);
        root.sections("plugins").forEach(this::find);
        root.end();
        PluginSettings none = PluginSettings.NONE;
        Section security = plugins.get(SECURITY);
        Section selectors = plugins.get(SELECTORS);
        Section tolerations = plugins.get(TOLERATIONS);
        Section events = plugins.get(EVENTS);
        Section quotas = plugins.get(QUOTAS);
        AdmissionSettings settings = new AdmissionSettings(
                new PluginSettings(
                        security == null ? none.podSecurity() : PodPluginConfigReader.security(security),
                        selectors == null ? none.nodeSelectors() : PodPluginConfigReader.selectors(selectors),
                        tolerations == null ? none.tolerations() : PodPluginConfigReader.tolerations(tolerations),
                        events == null ? none.events() : LimitPluginConfigReader.events(events),
                        quotas == null ? none.limited() : LimitPluginConfigReader.quotas(quotas)),
                images(plugins.get(IMAGES)),
                webhookUsers());
        if (!errors.isEmpty()) {
            throw ConfigurationException.of(errors.causes());
        }
        return settings;
    }

    /** Locates a plugin's configuration, inline or in another file. A plugin may be listed without one. */
    private void find(Section plugin) {
        String name = plugin.text("name");
        String path = plugin.text("path");
        boolean isInline = plugin.has("configuration");
        Section configuration = plugin.section("configuration");
        plugin.end();
        if (!CONFIGURABLE.contains(name)) {
            errors.notSupported(plugin.at("name"), name, CONFIGURABLE);
        } else if (plugins.containsKey(name)) {
            errors.duplicate(plugin.at("name"), name);
        } else if (isInline) {
            plugins.put(name, configuration);
        } else if (!path.isEmpty()) {
            file(plugin, name, path);
        }
    }

    private void file(Section plugin, String name, String path) {
        try {
            plugins.put(
                    name, new Section(ConfigurationParser.tree(files.text(path), name), FieldPath.of(path), errors));
        } catch (RuntimeException e) {
            errors.invalid(plugin.at("path"), path, String.valueOf(e.getMessage()));
        }
    }

    private ImageReviews.@Nullable Settings images(@Nullable Section configuration) {
        return configuration == null ? null : ImagePolicyConfigReader.read(configuration, files);
    }

    private Map<String, WebhookUsers> webhookUsers() {
        Map<String, WebhookUsers> users = new HashMap<>();
        for (String name : List.of(MUTATING, VALIDATING)) {
            Section configuration = plugins.get(name);
            if (configuration != null) {
                users.put(name, users(configuration));
            }
        }
        return users;
    }

    private WebhookUsers users(Section configuration) {
        if (configuration.text("kind").equals("WebhookAdmission")) {
            configuration.requireKind("WebhookAdmission", GROUP + "v1alpha1");
        } else {
            configuration.requireKind("WebhookAdmissionConfiguration", GROUP + "v1");
        }
        String file = configuration.text("kubeConfigFile");
        configuration.end();
        try {
            return file.isEmpty() ? WebhookUsers.NONE : files.users(Path.of(file));
        } catch (RuntimeException e) {
            errors.invalid(configuration.at("kubeConfigFile"), file, String.valueOf(e.getMessage()));
            return WebhookUsers.NONE;
        }
    }
}
