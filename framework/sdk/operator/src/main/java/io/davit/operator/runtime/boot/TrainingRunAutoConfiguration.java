package io.davit.operator.runtime.boot;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.client.Config;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.StringUtils;

/**
 * Auto-configuration for the training run of an AOT cache, in which Spring exits before any operator starts. It needs no
 * cluster, and loads the classes that running operators need, so that the cache includes them.
 *
 * @see <a href="https://docs.spring.io/spring-framework/reference/integration/aot-cache.html">JVM AOT Cache</a>
 */
@AutoConfiguration(before = OperatorAutoConfiguration.class)
@ConditionalOnProperty(name = "spring.context.exit", havingValue = "onRefresh")
public final class TrainingRunAutoConfiguration {

    private static final Logger log = LoggerFactory.getLogger(TrainingRunAutoConfiguration.class);

    /** Selects no cluster: nothing listens on port 0. */
    @Bean
    @ConditionalOnMissingBean
    @Conditional(OnNoKubeconfig.class)
    Config trainingRunKubernetesConfig() {
        Config config = Config.empty();
        config.setMasterUrl("https://127.0.0.1:0/");
        return config;
    }

    @Bean
    SmartInitializingSingleton trainingRunClassLoading(ApplicationContext context) {
        return () -> {
            List<String> names = runtimeClasses();
            long loaded = names.stream()
                    .filter(name -> load(name, context.getClassLoader()))
                    .count();
            log.info("Loaded {} of {} operator runtime classes for the AOT cache", loaded, names.size());
        };
    }

    /** Returns the classes that an operator loads after the context refresh. */
    static List<String> runtimeClasses() {
        try {
            return new ClassPathResource("runtime-classes.txt", TrainingRunAutoConfiguration.class)
                    .getContentAsString(UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static boolean load(String name, @Nullable ClassLoader loader) {
        try {
            Class.forName(name, false, loader);
            return true;
        } catch (ClassNotFoundException | LinkageError e) {
            return false; // the application has other libraries or versions
        }
    }

    /** A training run uses a cluster only if it is named explicitly. */
    static final class OnNoKubeconfig implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return Stream.of("KUBECONFIG", "davit.operator.kubeconfig")
                    .map(context.getEnvironment()::getProperty)
                    .noneMatch(StringUtils::hasLength);
        }
    }
}
