package io.davit.operator.runtime.boot;

import io.fabric8.kubernetes.api.model.NamedContext;
import io.fabric8.kubernetes.client.Config;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Resolves the client configuration of the operators' cluster. */
final class ClusterConfigs {

    private ClusterConfigs() {}

    /** Returns the configuration from the properties, the environment or the pod's service account. */
    static Config find(
            @Nullable Path kubeconfig, @Nullable String context, Map<String, String> environment, Path home) {
        if (kubeconfig != null) {
            return from(kubeconfig, context);
        }
        boolean named = !environment.getOrDefault("KUBECONFIG", "").isBlank();
        boolean inPod = environment.containsKey("KUBERNETES_SERVICE_HOST");
        if (!named && !inPod && !Files.exists(home.resolve(".kube/config"))) {
            throw new StartFailure(
                    "No cluster is configured for the application's operators: no kubeconfig was found, and the application is not running in a pod.",
                    "Set KUBECONFIG or davit.operator.kubeconfig, or add the dependency io.davit:davit-development, which runs an API server inside the application.");
        }
        return inContext(Config.autoConfigure(context), context, "The kubeconfig");
    }

    static Config from(Path kubeconfig, @Nullable String context) {
        if (!Files.isReadable(kubeconfig)) {
            throw new StartFailure(
                    "The kubeconfig %s cannot be read.".formatted(kubeconfig.toAbsolutePath()),
                    "Correct davit.operator.kubeconfig, or the file's permissions.");
        }
        return inContext(Config.fromKubeconfig(context, kubeconfig.toFile()), context, "The kubeconfig " + kubeconfig);
    }

    /**
     * Verifies the selected context, because fabric8 silently falls back to the current context or the pod's service
     * account if it is missing.
     */
    private static Config inContext(Config config, @Nullable String context, String source) {
        NamedContext chosen = config.getCurrentContext();
        if (context != null && !context.isEmpty() && (chosen == null || !context.equals(chosen.getName()))) {
            List<String> known =
                    config.getContexts().stream().map(NamedContext::getName).toList();
            throw new StartFailure(
                    "%s has no context '%s'.".formatted(source, context),
                    known.isEmpty()
                            ? "Use a kubeconfig that has this context, or remove the context property."
                            : "Choose one of: " + String.join(", ", known));
        }
        return config;
    }
}
