package io.davit.operator.runtime.boot;

import io.davit.operator.runtime.kubeconfig.KubeconfigContext;
import io.davit.operator.runtime.kubeconfig.KubeconfigFiles;
import io.fabric8.kubernetes.client.Config;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Loads the kubeconfigs of targets. All connections to a target share what its credential plugin has returned. */
final class TargetKubeconfigs {

    /** After this time the target is unavailable, but the plugin goes on, and the next connection takes its result. */
    private static final int PLUGIN_WAIT_SECONDS = 10;

    private record Loaded(String version, KubeconfigContext context) {}

    private final Map<String, Loaded> withPluginByTarget = new ConcurrentHashMap<>();

    /** @param version changes with the file and with the context's name */
    Config load(String target, String version, Path file, @Nullable String contextName) {
        KubeconfigContext context =
                KubeconfigFiles.read(List.of(file)).resolveContext(contextName, "", Clock.systemUTC());
        if (context.user().hasExecPlugin()) {
            context = withPluginByTarget
                    .merge(
                            target,
                            new Loaded(version, context),
                            (old, read) -> old.version().equals(version) ? old : read)
                    .context();
            awaitCredentials(context);
        }
        return context.toFabric8Config(unused -> {});
    }

    private static void awaitCredentials(KubeconfigContext context) {
        try {
            context.credentialsAsync().get(PLUGIN_WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new IllegalStateException("its credential plugin has not responded");
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for the credential plugin", e);
        }
    }

    /** Forgets the credentials of all other targets. */
    void retain(Set<String> targets) {
        withPluginByTarget.keySet().retainAll(targets);
    }
}
