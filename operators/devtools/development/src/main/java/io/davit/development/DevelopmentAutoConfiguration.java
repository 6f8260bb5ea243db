package io.davit.development;

import io.davit.model.internal.SpringBootTests;
import io.davit.operator.runtime.boot.TargetProperties;
import io.fabric8.kubernetes.client.Config;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Starts an embedded cluster for an application in development, unless a cluster is configured.
 *
 * <p>Does not apply to tests, which Spring Boot marks with a property.
 */
@AutoConfiguration(beforeName = "io.davit.operator.runtime.boot.OperatorAutoConfiguration")
@ConditionalOnProperty(prefix = "davit.development", name = "enabled", matchIfMissing = true)
@ConditionalOnProperty(name = SpringBootTests.MARKER_PROPERTY, havingValue = "false", matchIfMissing = true)
@Conditional(OnNoClusterConfiguredCondition.class)
@ConditionalOnMissingBean(Config.class)
@EnableConfigurationProperties({DevelopmentProperties.class, TargetProperties.class})
public final class DevelopmentAutoConfiguration {

    @Bean(destroyMethod = "applicationEnded")
    DevelopmentServer developmentServer(DevelopmentProperties properties, ConfigurableListableBeanFactory beans) {
        Path directory = Objects.requireNonNullElseGet(
                properties.directory(),
                () -> BuildDirectory.locate(applicationClass(beans)).resolve("davit"));
        return DevelopmentServer.getOrStart(
                directory.toAbsolutePath().normalize(), properties, isLiveReloadEnabled(beans));
    }

    /** A change to the code takes effect at once. */
    @Bean
    static BeanFactoryPostProcessor unpacedRollouts(ConfigurableEnvironment environment) {
        return beans -> environment
                .getPropertySources()
                .addFirst(new MapPropertySource("davit-development", Map.of("davit.operator.rollout.paced", false)));
    }

    @Bean
    Config developmentConfig(DevelopmentServer server) {
        return server.clientConfig();
    }

    @Bean
    DevelopmentTargets developmentTargets(TargetProperties properties, DevelopmentServer server) {
        return new DevelopmentTargets(properties, server);
    }

    @Bean
    CrdInstaller definitionInstaller(ConfigurableListableBeanFactory beans, DevelopmentServer server) {
        return new CrdInstaller(beans, server.clientConfig());
    }

    @Bean
    ApplicationListener<ApplicationReadyEvent> developmentServerAnnouncement(DevelopmentServer server) {
        return ready -> server.logConnectionInfo();
    }

    private static boolean isLiveReloadEnabled(ConfigurableListableBeanFactory beans) {
        ClassLoader loader = beans.getBeanClassLoader();
        return loader != null && loader.getClass().getName().startsWith("org.springframework.boot.devtools.");
    }

    private static @Nullable Class<?> applicationClass(ConfigurableListableBeanFactory beans) {
        return Arrays.stream(beans.getBeanNamesForAnnotation(SpringBootConfiguration.class))
                .<@Nullable Class<?>>map(beans::getType)
                .findFirst()
                .orElse(null);
    }
}
