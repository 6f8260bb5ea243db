package io.davit.app.up.flags;

import io.davit.admin.client.Kubeconfigs;
import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.admission.AdmissionConfiguration;
import io.davit.apiserver.admission.AdmissionFiles;
import io.davit.apiserver.admission.AdmissionSettings;
import io.davit.apiserver.configuration.ConfigurationException;
import io.davit.apiserver.files.TextFiles;
import io.davit.apiserver.webhook.WebhookTarget;
import io.davit.apiserver.webhook.WebhookUsers;
import io.davit.app.cli.CommandException;
import io.davit.app.help.OptionGroup;
import io.davit.app.help.OptionGroup.Heading;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code davit up} options for admission plugins, named after kube-apiserver's flags. */
@OptionGroup(Heading.ADMISSION)
public final class AdmissionFlags {

    private static final String IMAGE_POLICY_WEBHOOK_PLUGIN = "ImagePolicyWebhook";
    private static final String EVENT_RATE_LIMIT_PLUGIN = "EventRateLimit";

    @Option(
            names = "--enable-admission-plugins",
            paramLabel = "NAMES",
            split = ",",
            description = "Admission plugins to enable in addition to the defaults, such as"
                    + " OwnerReferencesPermissionEnforcement.")
    private List<String> enabledPlugins = List.of();

    @Option(
            names = "--disable-admission-plugins",
            paramLabel = "NAMES",
            split = ",",
            description = "Admission plugins to disable, such as ServiceAccount.")
    private List<String> disabledPlugins = List.of();

    @Option(
            names = "--admission-control-config-file",
            paramLabel = "FILE",
            description = "An AdmissionConfiguration with the admission plugins' settings.")
    private @Nullable Path configFile;

    /** Returns the server settings. Files are read here, so that errors are reported before anything is opened. */
    public UnaryOperator<DavitServerOptions> toCustomizer() {
        List<String> enabled = normalizePluginNames(enabledPlugins);
        AdmissionSettings admissionSettings = readConfiguration();
        if (admissionSettings.images() == null && enabled.contains(IMAGE_POLICY_WEBHOOK_PLUGIN)) {
            throw new CommandException("the admission plugin " + IMAGE_POLICY_WEBHOOK_PLUGIN
                    + " requires --admission-control-config-file to configure its webhook");
        }
        if (admissionSettings.plugins().events().isEmpty() && enabled.contains(EVENT_RATE_LIMIT_PLUGIN)) {
            throw new CommandException("the admission plugin " + EVENT_RATE_LIMIT_PLUGIN
                    + " requires --admission-control-config-file to configure its limits");
        }
        return options -> options.withAdmissionPlugins(enabled, normalizePluginNames(disabledPlugins))
                .withAdmissionSettings(admissionSettings);
    }

    private AdmissionSettings readConfiguration() {
        Path file = configFile;
        if (file == null) {
            return AdmissionSettings.NONE;
        }
        String name = "the admission configuration";
        try {
            return AdmissionConfiguration.parse(TextFiles.read(name, file), new RelativeFileResolver(file));
        } catch (ConfigurationException e) {
            throw new CommandException(name + " " + file + " cannot be used: " + e.getMessage(), e);
        }
    }

    /** Resolves referenced files relative to the admission configuration file. */
    private record RelativeFileResolver(Path file) implements AdmissionFiles {

        @Override
        public String readText(String path) {
            return TextFiles.read("the file", resolve(Path.of(path)));
        }

        @Override
        public WebhookTarget readWebhookTarget(Path kubeconfig) {
            return WebhookConfigReader.read(resolve(kubeconfig));
        }

        @Override
        public WebhookUsers readWebhookUsers(Path kubeconfig) {
            return new WebhookUsers(Kubeconfigs.loadWebhookUsers(resolve(kubeconfig)));
        }

        private Path resolve(Path other) {
            return file.toAbsolutePath().resolveSibling(other);
        }
    }

    private static List<String> normalizePluginNames(List<String> plugins) {
        return plugins.stream()
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
    }
}
