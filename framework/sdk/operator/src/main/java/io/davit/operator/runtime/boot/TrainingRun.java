package io.davit.operator.runtime.boot;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.operator.runtime.training.TrainingWorkload;
import io.fabric8.kubernetes.client.Config;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ApplicationContext;
import org.springframework.core.io.ClassPathResource;
import org.springframework.util.StringUtils;

/**
 * Supports the training run of an AOT cache, in which Spring exits before any operator starts. It needs no cluster: it
 * loads the classes that running operators need, and runs the {@link TrainingWorkload}.
 *
 * <p>This bean has no condition, because Spring's AOT processing would evaluate it at build time.
 *
 * @see <a href="https://docs.spring.io/spring-framework/reference/integration/aot-cache.html">JVM AOT Cache</a>
 */
final class TrainingRun implements SmartInitializingSingleton {

    private static final Logger LOG = LoggerFactory.getLogger(TrainingRun.class);

    private final ApplicationContext context;

    TrainingRun(ApplicationContext context) {
        this.context = context;
    }

    private boolean isActive() {
        return "onRefresh".equalsIgnoreCase(context.getEnvironment().getProperty("spring.context.exit"));
    }

    /** In a training run, returns a configuration that selects no cluster, unless a kubeconfig is named explicitly. */
    Optional<Config> placeholderConfig() {
        if (!isActive()
                || Stream.of("KUBECONFIG", "davit.operator.kubeconfig")
                        .map(context.getEnvironment()::getProperty)
                        .anyMatch(StringUtils::hasLength)) {
            return Optional.empty();
        }
        return Optional.of(NoCluster.placeholderConfig());
    }

    @Override
    public void afterSingletonsInstantiated() {
        if (isActive()) {
            List<String> names = runtimeClassNames();
            long loaded = names.stream()
                    .filter(name -> tryLoadClass(name, context.getClassLoader()))
                    .count();
            LOG.info("Loaded {} of {} operator runtime classes for the AOT cache", loaded, names.size());
            runWorkload();
        }
    }

    /** A failure only makes the cache less effective, so it does not fail the image build. */
    private static void runWorkload() {
        try {
            if (!TrainingWorkload.run()) {
                LOG.warn("The training workload timed out, so the AOT cache is incomplete");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | LinkageError e) {
            LOG.warn("The training workload failed, so the AOT cache is incomplete: {}", e.toString());
        }
    }

    /** Returns the classes that an operator loads once it looks for a cluster. */
    static List<String> runtimeClassNames() {
        try {
            return new ClassPathResource("runtime-classes.txt", TrainingRun.class)
                    .getContentAsString(UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static boolean tryLoadClass(String name, @Nullable ClassLoader loader) {
        try {
            Class.forName(name, false, loader);
            return true;
        } catch (ClassNotFoundException | LinkageError e) {
            return false; // the application has other libraries or versions
        }
    }
}
