package io.davit.app.up;

import io.davit.admin.client.ClientConfig;
import io.davit.admin.client.RawApiClient;
import io.davit.app.cli.CommandException;
import io.davit.app.help.OptionGroup;
import io.davit.app.help.OptionGroup.Heading;
import io.davit.model.json.Json;
import io.davit.pki.Kubeconfig;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** Publishes the admin kubeconfig to a Secret in the host cluster when Davit runs in a pod. */
@OptionGroup(Heading.SERVING)
public final class KubeconfigSecret {

    private static final Duration SYNC_INTERVAL = Duration.ofMinutes(1);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(5);

    @Option(
            names = "--kubeconfig-secret",
            paramLabel = "NAME",
            description = "In a pod: also stores the admin kubeconfig in this Secret in the pod's namespace.")
    private @Nullable String secretName;

    @Option(
            names = "--kubeconfig-secret-server",
            paramLabel = "URL",
            description = "The server URL to write to that Secret, such as that of the server's Service.")
    private @Nullable URI serverUrl;

    /** Validates the flags before anything is opened. */
    void validateFlags() {
        if ((secretName == null) != (serverUrl == null)) {
            throw new CommandException("--kubeconfig-secret and --kubeconfig-secret-server must be specified together");
        }
        if (secretName != null) {
            var _ = ClientConfig.inCluster();
        }
    }

    /** Writes the Secret now, and again whenever the file changes. */
    void startSync(Path kubeconfig) {
        if (secretName != null && serverUrl != null) {
            String secret = secretName;
            URI url = serverUrl;
            Thread.ofVirtual()
                    .name("kubeconfig-secret")
                    .start(() -> syncLoop(secret, () -> renderKubeconfig(kubeconfig, url)));
        }
    }

    private static void syncLoop(String name, Supplier<String> kubeconfig) {
        String written = "";
        while (true) {
            Duration delay = SYNC_INTERVAL;
            try {
                String text = kubeconfig.get();
                if (!text.equals(written)) {
                    applySecret(ClientConfig.inCluster(), name, text);
                    written = text;
                }
            } catch (RuntimeException e) {
                LoggerFactory.getLogger(KubeconfigSecret.class)
                        .warn("cannot write Secret {}, retrying: {}", name, CommandException.describe(e));
                delay = RETRY_DELAY;
            }
            try {
                Thread.sleep(delay);
            } catch (InterruptedException stopped) {
                return;
            }
        }
    }

    public static String renderKubeconfig(Path kubeconfig, URI server) {
        ClientConfig config = ClientConfig.read(kubeconfig);
        return new Kubeconfig(server, config.caCertificates().getFirst(), Objects.requireNonNull(config.credential()))
                .text();
    }

    public static void applySecret(ClientConfig hostCluster, String name, String kubeconfig) {
        ObjectNode secret = Json.object().put("apiVersion", "v1").put("kind", "Secret");
        secret.putObject("metadata").put("name", name);
        secret.putObject("data")
                .put("kubeconfig", Base64.getEncoder().encodeToString(kubeconfig.getBytes(StandardCharsets.UTF_8)));
        try (RawApiClient api = new RawApiClient(hostCluster)) {
            RawApiClient.ApiResponse response =
                    api.apply("/api/v1/namespaces/" + hostCluster.namespace() + "/secrets/" + name, secret);
            if (response.code() >= 300) {
                throw new CommandException(response.message());
            }
        }
    }
}
