package io.davit.starter;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.ServerInternals;
import io.davit.apiserver.files.DataDirectory;
import io.davit.apiserver.files.TokenFile;
import io.davit.apiserver.replicas.StoredKeys;
import io.davit.apiserver.security.ApplicationUsers;
import io.davit.apiserver.security.Authenticator;
import io.davit.apiserver.security.StaticToken;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.pki.Kubeconfig;
import io.davit.rbac.Authorizer;
import io.davit.registry.extension.AdmissionStep;
import io.davit.starter.launch.ServerLauncher;
import io.davit.storage.SharedStore;
import io.davit.storage.Store;
import io.davit.storage.compaction.CompactionSchedule;
import io.davit.storage.embedded.EmbeddedStore;
import io.davit.storage.memory.MemoryStore;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Starts an embedded API server with the application, and stops it on shutdown.
 *
 * <p>A {@link Store}, {@link Keyring}, {@link Clock} or {@link Authorizer} bean replaces the default. {@link
 * Authenticator} and {@link AdmissionStep} beans are added to the built-in ones. A {@link DavitServer} bean disables
 * this auto-configuration.
 */
@AutoConfiguration
@ConditionalOnProperty(prefix = "davit.server", name = "enabled", matchIfMissing = true)
@ConditionalOnMissingBean(DavitServer.class)
@EnableConfigurationProperties(DavitServerProperties.class)
public final class DavitServerAutoConfiguration {

    private static final Logger LOG = LoggerFactory.getLogger(DavitServerAutoConfiguration.class);

    /** The cluster IP of the {@code kubernetes} Service, which is the first address of the default Service CIDR. */
    private static final String KUBERNETES_SERVICE_IP = "10.0.0.1";

    private static final String PASSPHRASE_PROPERTY = "davit.server.postgresql.passphrase";

    /** A bean that exists once Flyway or Liquibase, which may create the store's schema, has run. */
    record InitializedDatabase() {}

    @Bean
    StateLocations davitStateLocations(DavitServerProperties properties, ConfigurableEnvironment environment) {
        return StateLocations.of(properties, environment);
    }

    /** Locked while the application runs. */
    @Bean
    @Nullable
    DataDirectory davitDataDirectory(StateLocations locations) {
        Path path = locations.data();
        return path == null
                ? null
                : StartFailure.createOrFail(StateLocations.DATA, () -> DataDirectory.open(path, StateLocations.DATA));
    }

    /** Lazy, so that only the store in PostgreSQL waits for it. */
    @Bean
    @Lazy
    @DependsOnDatabaseInitialization
    InitializedDatabase davitInitializedDatabase() {
        return new InitializedDatabase();
    }

    @Bean
    @ConditionalOnMissingBean
    Store davitStore(
            StateLocations locations,
            ObjectProvider<DataDirectory> data,
            DavitServerProperties properties,
            ObjectProvider<SslBundles> bundles,
            ApplicationContext context) {
        return switch (locations.engine()) {
            case MEMORY -> MemoryStore.create();
            case EMBEDDED -> {
                requireClass("org.rocksdb.RocksDB", StateLocations.DATA, "org.rocksdb:rocksdbjni");
                Path directory = data.getObject().storeDirectory();
                yield StartFailure.createOrFail(StateLocations.DATA, () -> EmbeddedStore.open(directory));
            }
            case ETCD -> {
                requireClass("io.davit.storage.etcd.EtcdStore", StateLocations.ETCD, "io.davit:davit-storage-etcd");
                yield StartFailure.createOrFail("davit.server.etcd", () -> EtcdStores.open(properties.etcd(), bundles));
            }
            case POSTGRESQL -> {
                requireClass(
                        "io.davit.storage.postgresql.PostgresqlStore",
                        StateLocations.POSTGRESQL,
                        "io.davit:davit-storage-postgresql");
                context.getBean(InitializedDatabase.class);
                yield StartFailure.createOrFail(
                        "spring.datasource", () -> PostgresqlStores.open(properties.postgresql(), context));
            }
        };
    }

    private static void requireClass(String name, String property, String dependency) {
        if (!ClassUtils.isPresent(name, DavitServerAutoConfiguration.class.getClassLoader())) {
            throw new StartFailure(
                    property + " is set, but its store is not on the class path.",
                    "Add the dependency " + dependency + ".",
                    null);
        }
    }

    @Bean
    @Lazy(false)
    AutoCloseable davitCompaction(Store store, DavitServerProperties properties, StateLocations locations) {
        Duration retention = properties.keepHistory();
        Supplier<Duration> byDefault =
                () -> DavitServerProperties.defaultRetention(locations.engine(), store.isDiskFull());
        if (store instanceof SharedStore shared) {
            return shared.compactKeeping(retention == null ? byDefault.get() : retention);
        }
        return retention == null
                ? CompactionSchedule.start(store, byDefault)
                : CompactionSchedule.start(store, retention);
    }

    /** Waits until Spring Boot has declared the application live, which would overwrite an earlier failure. */
    @Bean
    ApplicationListener<ApplicationReadyEvent> davitStoreLiveness(Store store, ApplicationEventPublisher events) {
        return ready -> {
            if (store instanceof SharedStore shared) {
                shared.whenLost(cause -> {
                    LOG.error(
                            "The API server has lost its store, and the application must restart: {}",
                            cause.getMessage());
                    AvailabilityChangeEvent.publish(events, cause, LivenessState.BROKEN);
                });
            }
        };
    }

    @Bean
    @ConditionalOnMissingBean
    Keyring davitKeyring(
            StateLocations locations,
            ObjectProvider<DataDirectory> data,
            DavitServerProperties properties,
            ObjectProvider<Store> store,
            Environment environment) {
        List<String> extraHostNames = new ArrayList<>(properties.hostNames());
        extraHostNames.add(properties.address());
        HostNames hosts = HostNames.ofApiServer(KUBERNETES_SERVICE_IP).and(HostNames.of(extraHostNames));
        DataDirectory directory = data.getIfAvailable();
        if (locations.engine() == StateLocations.Engine.POSTGRESQL) {
            Path pki = directory == null ? null : directory.pkiDirectory();
            return StartFailure.createOrFail(
                    PASSPHRASE_PROPERTY,
                    () -> new StoredKeys(passphrase(environment))
                            .openKeyring(store.getObject(), pki, hosts, Clock.systemUTC()));
        }
        return directory == null
                ? Keyring.inMemory(hosts, Clock.systemUTC())
                : StartFailure.createOrFail(
                        StateLocations.DATA, () -> Keyring.in(directory.pkiDirectory(), hosts, Clock.systemUTC()));
    }

    /** Unlike the bound property, this rejects a placeholder that cannot be resolved. */
    private static String passphrase(Environment environment) {
        return environment.getProperty(PASSPHRASE_PROPERTY, "");
    }

    @Bean
    ApplicationUsers davitApplicationUsers(DavitServerProperties properties) {
        return new ApplicationUsers(properties.authenticationManager().prefix());
    }

    /** A fallback bean, so that an application's own authorizer takes precedence. */
    @Bean
    @Fallback
    RbacAuthorizer davitRbacAuthorizer() {
        return new RbacAuthorizer();
    }

    /** Eager even if lazy initialization is enabled. */
    @Bean
    @Lazy(false)
    DavitServer davitServer(
            DavitServerProperties properties,
            StateLocations locations,
            Store store,
            Keyring keyring,
            ObjectProvider<Clock> clock,
            ObjectProvider<Authenticator> authenticators,
            ApplicationUsers users,
            RbacAuthorizer rbac,
            Authorizer authorizer,
            ObjectProvider<AdmissionStep> steps,
            ObjectProvider<DavitServerCustomizer> customizers,
            ObjectProvider<SslBundles> bundles,
            ObjectProvider<ServerLauncher> launcher,
            ListableBeanFactory beans,
            Environment environment) {
        Clock time = clock.getIfUnique(Clock::systemUTC);
        List<Authenticator> additional =
                new ArrayList<>(authenticators.orderedStream().toList());
        String manager = properties.authenticationManager().beanName();
        if (manager != null && !manager.isEmpty()) {
            additional.add(AuthenticationManagers.createAuthenticator(beans, manager, users, time));
        }
        DavitServerOptions options = new DavitServerOptions(
                        store,
                        properties.address(),
                        properties.port(),
                        keyring,
                        readTokens(properties.tokenAuthFile()),
                        time)
                .withEventTtl(properties.eventTtl())
                .withAuthenticators(additional)
                .withAdmissionSteps(steps.orderedStream().toList())
                .withAuthorizer(stored -> {
                    rbac.setDelegate(stored);
                    return authorizer == rbac ? stored : authorizer;
                });
        if (properties.maxObjectMemory() != null) {
            options = options.withMaxObjectMemory(properties.maxObjectMemory().toBytes());
        }
        if (properties.maxNamespaceMemory() != null) {
            options = options.withMaxNamespaceMemory(
                    properties.maxNamespaceMemory().toBytes());
        }
        if (locations.engine() == StateLocations.Engine.POSTGRESQL
                || (!properties.postgresql().passphrase().isEmpty() && StoredKeys.hasSecretsKey(store))) {
            options = options.withSecretsKey(StartFailure.createOrFail(
                    PASSPHRASE_PROPERTY, () -> new StoredKeys(passphrase(environment)).openSecretsKey(store)));
        }
        options = new SecurityOptions(properties, bundles).applyTo(options);
        for (DavitServerCustomizer each : customizers.orderedStream().toList()) {
            options = each.customize(options);
        }
        DavitServerOptions all = options;
        DavitServer server = StartFailure.createOrFail(
                properties,
                () -> launcher.getIfAvailable(() -> DavitServer::start).launch(all));
        try {
            writeKubeconfigAndLogUrl(server, locations.kubeconfig());
            return server;
        } catch (RuntimeException e) {
            server.close();
            throw e;
        }
    }

    private static List<StaticToken> readTokens(@Nullable Path file) {
        return file == null
                ? List.of()
                : StartFailure.createOrFail("davit.server.token-auth-file", () -> TokenFile.read(file));
    }

    private static void writeKubeconfigAndLogUrl(DavitServer server, @Nullable Path kubeconfig) {
        if (kubeconfig == null) {
            ServerInternals.of(server)
                    .whenListening(() -> LOG.info(
                            "The Kubernetes API is at {}; set davit.server.kubeconfig to write a kubeconfig",
                            server.url()));
            return;
        }
        Path file = kubeconfig.toAbsolutePath().normalize();
        StartFailure.createOrFail(StateLocations.KUBECONFIG, () -> {
            server.keepKubeconfig(file, server.url());
            return file;
        });
        ServerInternals.of(server)
                .whenListening(() -> LOG.info(
                        "The Kubernetes API is at {}; for kubectl: {}", server.url(), Kubeconfig.export(file)));
    }

    /** Applies if Spring Boot's health support is on the class path. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HealthIndicator.class)
    static class HealthConfiguration {

        @Bean
        @ConditionalOnMissingBean(name = "davitServerHealthIndicator")
        DavitServerHealthIndicator davitServerHealthIndicator(DavitServer server) {
            return new DavitServerHealthIndicator(server);
        }
    }

    /** Applies if Micrometer is on the class path. Spring Boot Actuator binds the meters. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterBinder.class)
    static class MetricsConfiguration {

        @Bean
        DavitServerMetrics davitServerMetrics(ObjectProvider<DavitServer> server) {
            return new DavitServerMetrics(server::getObject);
        }

        /** Micrometer cannot adopt histograms, so these go directly to the registry of Actuator's Prometheus endpoint. */
        @Bean
        SmartInitializingSingleton davitServerPrometheusMetrics(
                DavitServer server, ObjectProvider<PrometheusRegistry> registry) {
            return () -> registry.ifUnique(server.metrics()::registerServerMetricsIn);
        }
    }
}
