package io.davit.starter;

import io.davit.model.internal.SpringBootTests;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Where the server keeps what outlives the process. This is decided at runtime and not by bean conditions, which
 * Spring's AOT processing would evaluate during the build.
 *
 * <p>A {@code @SpringBootTest} uses only the locations that it names itself, because configuration files and variables
 * may name those of production. A training run uses none, because an image must contain no store and no keys.
 *
 * @param data the directory for the keys, and for the objects unless a shared store has them
 */
record StateLocations(
        Engine engine, @Nullable Path data, @Nullable Path kubeconfig) {

    static final String DATA = "davit.server.data";
    static final String KUBECONFIG = "davit.server.kubeconfig";
    static final String ETCD = "davit.server.etcd.servers";
    static final String POSTGRESQL = "davit.server.postgresql.enabled";

    private static final Logger LOG = LoggerFactory.getLogger(StateLocations.class);

    enum Engine {
        MEMORY,
        EMBEDDED,
        ETCD,
        POSTGRESQL
    }

    static StateLocations of(DavitServerProperties properties, ConfigurableEnvironment environment) {
        if ("onRefresh".equalsIgnoreCase(environment.getProperty("spring.context.exit"))) {
            return new StateLocations(Engine.MEMORY, null, null);
        }
        Predicate<String> applies = environment.getProperty(SpringBootTests.MARKER_PROPERTY, Boolean.class, false)
                ? property -> isSetByTest(property, environment)
                : property -> true;
        Path data = environment.containsProperty(DATA) && applies.test(DATA)
                ? Objects.requireNonNullElse(properties.data(), Path.of(""))
                : null;
        Path kubeconfig = properties.kubeconfig() != null && applies.test(KUBECONFIG) ? properties.kubeconfig() : null;
        if (properties.postgresql().enabled() && applies.test(POSTGRESQL)) {
            return new StateLocations(Engine.POSTGRESQL, data, kubeconfig);
        }
        if (!properties.etcd().servers().isEmpty() && applies.test(ETCD)) {
            return new StateLocations(Engine.ETCD, data, kubeconfig);
        }
        return new StateLocations(data == null ? Engine.MEMORY : Engine.EMBEDDED, data, kubeconfig);
    }

    private static boolean isSetByTest(String property, ConfigurableEnvironment environment) {
        Binder test = new Binder(ConfigurationPropertySources.from(environment.getPropertySources().stream()
                .filter(source -> SpringBootTests.isOwnPropertySource(source.getName()))
                .toList()));
        boolean isSet = test.bind(property, String[].class).isBound();
        if (!isSet) {
            LOG.info("Ignoring {} in a test. To use it, set it in the test's own properties.", property);
        }
        return isSet;
    }
}
