package io.davit.operator.runtime.boot;

import io.davit.model.proxy.EnvironmentProxy;
import io.davit.operator.runtime.kubeconfig.KubeconfigException;
import io.davit.operator.runtime.kubeconfig.KubeconfigFiles;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.utils.Utils;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/** Resolves the client configuration of the operators' cluster. */
public final class ClusterConfigs {

    private ClusterConfigs() {}

    /** Returns the configuration from the properties, the environment or the pod's service account. */
    static Config resolve(
            @Nullable Path kubeconfig, @Nullable String context, Map<String, String> environment, Path userHome) {
        if (kubeconfig != null) {
            return fromKubeconfig(kubeconfig, context);
        }
        if (!isDiscoverable(environment, userHome)) {
            throw new StartFailure(
                    "No cluster is configured for the application's operators: no kubeconfig was found, and the application is not running in a pod.",
                    "Set KUBECONFIG or davit.operator.kubeconfig, or add the dependency io.davit:davit-development, which runs an API server inside the application.");
        }
        return autoConfigure(defaultKubeconfigFiles(), context);
    }

    /** Returns whether the application has a default kubeconfig or runs in a pod. */
    static boolean isDiscoverable(Map<String, String> environment, Path userHome) {
        return !environment.getOrDefault("KUBECONFIG", "").isBlank()
                || environment.containsKey("KUBERNETES_SERVICE_HOST")
                || Files.exists(userHome.resolve(".kube/config"));
    }

    /** Returns the files that fabric8 would read: those of {@code KUBECONFIG}, or else {@code ~/.kube/config}. */
    private static List<Path> defaultKubeconfigFiles() {
        return Utils.getSystemPropertyOrEnvVar(Config.KUBERNETES_AUTH_TRYKUBECONFIG_SYSTEM_PROPERTY, true)
                ? Config.getKubeconfigFilenames().stream()
                        .map(Path::of)
                        .filter(file -> Files.isRegularFile(file) && Files.isReadable(file))
                        .toList()
                : List.of();
    }

    /** Without a context, fabric8 uses the pod's service account. Its system properties and variables always apply. */
    private static Config autoConfigure(List<Path> files, @Nullable String context) {
        if (files.isEmpty() && StringUtils.hasLength(context)) {
            throw new StartFailure(
                    "The kubeconfig has no context '%s'.".formatted(context),
                    "Use a kubeconfig that has this context, or remove the context property.");
        }
        try {
            KubeconfigFiles merged = files.isEmpty() ? null : KubeconfigFiles.read(files);
            return merged != null && (merged.hasCurrentContext() || StringUtils.hasLength(context))
                    ? merged.resolveContext(context, "", Clock.systemUTC())
                            .toFabric8Config(Config::configFromSysPropsOrEnvVars)
                    : inClusterConfig();
        } catch (KubeconfigException e) {
            throw toStartFailure(e);
        }
    }

    /** fabric8 does not match IPv6 addresses with {@code NO_PROXY}, and rejects wildcards in it. */
    private static Config inClusterConfig() {
        Config config = Config.autoConfigure(null);
        if (EnvironmentProxy.SYSTEM.hasHttpsProxy()
                && EnvironmentProxy.SYSTEM.isDirect(URI.create(config.getMasterUrl()))) {
            config.setHttpProxy(null);
            config.setHttpsProxy(null);
        }
        return config;
    }

    public static Config fromKubeconfig(Path kubeconfig, @Nullable String context) {
        if (!Files.isReadable(kubeconfig)) {
            throw new StartFailure(
                    "The kubeconfig %s cannot be read.".formatted(kubeconfig.toAbsolutePath()),
                    "Correct davit.operator.kubeconfig, or the file's permissions.");
        }
        try {
            return KubeconfigFiles.read(List.of(kubeconfig))
                    .resolveContext(context, "", Clock.systemUTC())
                    .toFabric8Config(unused -> {});
        } catch (KubeconfigException e) {
            throw toStartFailure(e);
        }
    }

    private static StartFailure toStartFailure(KubeconfigException e) {
        return new StartFailure(
                StringUtils.capitalize(e.problem()) + ".",
                e.remedy().isEmpty() ? "Correct the kubeconfig." : StringUtils.capitalize(e.remedy()));
    }
}
