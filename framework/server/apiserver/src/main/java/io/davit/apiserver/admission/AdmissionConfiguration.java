package io.davit.apiserver.admission;

import io.davit.apiserver.configuration.ConfigurationException;
import io.davit.apiserver.configuration.ConfigurationParser;
import io.davit.apiserver.images.ImagePolicyWebhookClient;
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

    private static final String IMAGE_POLICY_WEBHOOK_PLUGIN = "ImagePolicyWebhook";
    private static final String POD_SECURITY_PLUGIN = "PodSecurity";
    private static final String POD_NODE_SELECTOR_PLUGIN = "PodNodeSelector";
    private static final String POD_TOLERATION_RESTRICTION_PLUGIN = "PodTolerationRestriction";
    private static final String EVENT_RATE_LIMIT_PLUGIN = "EventRateLimit";
    private static final String RESOURCE_QUOTA_PLUGIN = "ResourceQuota";
    private static final String MUTATING_WEBHOOK_PLUGIN = "MutatingAdmissionWebhook";
    private static final String VALIDATING_WEBHOOK_PLUGIN = "ValidatingAdmissionWebhook";
    private static final List<String> CONFIGURABLE_PLUGINS = List.of(
            EVENT_RATE_LIMIT_PLUGIN,
            IMAGE_POLICY_WEBHOOK_PLUGIN,
            MUTATING_WEBHOOK_PLUGIN,
            POD_NODE_SELECTOR_PLUGIN,
            POD_SECURITY_PLUGIN,
            POD_TOLERATION_RESTRICTION_PLUGIN,
            RESOURCE_QUOTA_PLUGIN,
            VALIDATING_WEBHOOK_PLUGIN);

    private static final String API_GROUP_PREFIX = "apiserver.config.k8s.io/";

    private final AdmissionFiles files;
    private final FieldErrors errors = new FieldErrors();
    private final Map<String, Section> configsByPlugin = new HashMap<>();

    private AdmissionConfiguration(AdmissionFiles files) {
        this.files = files;
    }

    /**
     * @throws ConfigurationException listing all errors
     */
    public static AdmissionSettings parse(String yaml, AdmissionFiles files) {
        return new AdmissionConfiguration(files).read(yaml);
    }

    private AdmissionSettings read(String yaml) {
        Section root = ConfigurationParser.read(yaml, "AdmissionConfiguration", errors);
        root.sections("plugins").forEach(this::readPlugin);
        root.end();
        PluginSettings none = PluginSettings.NONE;
        Section security = configsByPlugin.get(POD_SECURITY_PLUGIN);
        Section selectors = configsByPlugin.get(POD_NODE_SELECTOR_PLUGIN);
        Section tolerations = configsByPlugin.get(POD_TOLERATION_RESTRICTION_PLUGIN);
        Section events = configsByPlugin.get(EVENT_RATE_LIMIT_PLUGIN);
        Section quotas = configsByPlugin.get(RESOURCE_QUOTA_PLUGIN);
        AdmissionSettings settings = new AdmissionSettings(
                new PluginSettings(
                        security == null ? none.podSecurity() : PodPluginConfigReader.readPodSecurity(security),
                        selectors == null ? none.nodeSelectors() : PodPluginConfigReader.readNodeSelectors(selectors),
                        tolerations == null ? none.tolerations() : PodPluginConfigReader.readTolerations(tolerations),
                        events == null ? none.events() : LimitPluginConfigReader.readEventLimits(events),
                        quotas == null ? none.limited() : LimitPluginConfigReader.readLimitedResources(quotas)),
                readImagePolicy(configsByPlugin.get(IMAGE_POLICY_WEBHOOK_PLUGIN)),
                readWebhookUsersByPlugin());
        if (!errors.isEmpty()) {
            throw ConfigurationException.of(errors.causes());
        }
        return settings;
    }

    /** Locates a plugin's configuration, inline or in another file. A plugin may be listed without one. */
    private void readPlugin(Section plugin) {
        String name = plugin.text("name");
        String path = plugin.text("path");
        boolean isInline = plugin.has("configuration");
        Section configuration = plugin.section("configuration");
        plugin.end();
        if (!CONFIGURABLE_PLUGINS.contains(name)) {
            errors.notSupported(plugin.at("name"), name, CONFIGURABLE_PLUGINS);
        } else if (configsByPlugin.containsKey(name)) {
            errors.duplicate(plugin.at("name"), name);
        } else if (isInline) {
            configsByPlugin.put(name, configuration);
        } else if (!path.isEmpty()) {
            readPluginFile(plugin, name, path);
        }
    }

    private void readPluginFile(Section plugin, String name, String path) {
        try {
            configsByPlugin.put(
                    name,
                    new Section(ConfigurationParser.parseTree(files.readText(path), name), FieldPath.of(path), errors));
        } catch (RuntimeException e) {
            errors.invalid(plugin.at("path"), path, String.valueOf(e.getMessage()));
        }
    }

    private ImagePolicyWebhookClient.@Nullable Settings readImagePolicy(@Nullable Section configuration) {
        return configuration == null ? null : ImagePolicyConfigReader.read(configuration, files);
    }

    private Map<String, WebhookUsers> readWebhookUsersByPlugin() {
        Map<String, WebhookUsers> users = new HashMap<>();
        for (String name : List.of(MUTATING_WEBHOOK_PLUGIN, VALIDATING_WEBHOOK_PLUGIN)) {
            Section configuration = configsByPlugin.get(name);
            if (configuration != null) {
                users.put(name, readWebhookKubeconfigUsers(configuration));
            }
        }
        return users;
    }

    private WebhookUsers readWebhookKubeconfigUsers(Section configuration) {
        if (configuration.text("kind").equals("WebhookAdmission")) {
            configuration.requireKind("WebhookAdmission", API_GROUP_PREFIX + "v1alpha1");
        } else {
            configuration.requireKind("WebhookAdmissionConfiguration", API_GROUP_PREFIX + "v1");
        }
        String file = configuration.text("kubeConfigFile");
        configuration.end();
        try {
            return file.isEmpty() ? WebhookUsers.NONE : files.readWebhookUsers(Path.of(file));
        } catch (RuntimeException e) {
            errors.invalid(configuration.at("kubeConfigFile"), file, String.valueOf(e.getMessage()));
            return WebhookUsers.NONE;
        }
    }
}
