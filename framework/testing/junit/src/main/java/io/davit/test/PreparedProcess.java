package io.davit.test;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.test.context.ReactiveWebMergedContextConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.SmartContextLoader;
import org.springframework.test.context.web.WebMergedContextConfiguration;

/**
 * An application context that is prepared in advance. Most of the startup time goes into finding bean definitions,
 * which happens in the background. No bean is created until {@link #start}.
 */
final class PreparedProcess implements BeanFactoryPostProcessor {

    /** Makes runs sequential and so repeatable, with short delays and little logging. */
    private static final List<String> PROPERTY_OVERRIDES = List.of(
            "davit.operator.max-concurrent-reconciles=1",
            "davit.operator.shutdown-timeout=10ms",
            "davit.operator.retry.initial-interval=5ms",
            "davit.operator.retry.max-interval=20ms",
            "spring.main.banner-mode=off",
            "spring.main.log-startup-info=false");

    private static final ThreadLocal<PreparedProcess> STARTING_PROCESS = new ThreadLocal<>();

    /** Empty if the process is not needed after all. */
    private final CompletableFuture<Optional<ProcessEnvironment>> environment = new CompletableFuture<>();

    private final CompletableFuture<ConfigurableApplicationContext> context = new CompletableFuture<>();
    private final Class<?> testClass;
    private final ClassMetadataCache metadataCache;

    private PreparedProcess(Class<?> testClass, ClassMetadataCache metadataCache) {
        this.testClass = testClass;
        this.metadataCache = metadataCache;
    }

    static PreparedProcess prepare(MergedContextConfiguration application, ClassMetadataCache classFiles) {
        PreparedProcess next = new PreparedProcess(application.getTestClass(), classFiles);
        Thread.ofPlatform().name("next process").daemon().start(() -> next.loadContext(application));
        return next;
    }

    /** Returns the instance whose context is starting in this thread, or null for a test class's context. */
    static @Nullable PreparedProcess current() {
        return STARTING_PROCESS.get();
    }

    ClassMetadataCache metadataCache() {
        return metadataCache;
    }

    /** Creates the beans and blocks until the context has started. */
    ConfigurableApplicationContext start(ProcessEnvironment processEnvironment) {
        environment.complete(Optional.of(processEnvironment));
        try {
            ConfigurableApplicationContext started = context.join();
            started.getBean(BeanFaults.class).afterStartup();
            return started;
        } catch (CompletionException e) {
            throw ApplicationStart.toStartFailure(
                    testClass, new IllegalStateException(Objects.requireNonNullElse(e.getCause(), e)));
        }
    }

    /** Closes a context that has started. */
    static void close(ConfigurableApplicationContext started) {
        if (started.isActive()) {
            started.getBean(BeanFaults.class).beforeShutdown();
        }
        started.close();
    }

    /** Closes the context without creating any beans. */
    void discard() {
        environment.complete(Optional.empty());
        context.thenAccept(ConfigurableApplicationContext::close)
                .exceptionally(failure -> null)
                .join();
    }

    /** Waits for {@link #start}; empty after {@link #discard}. */
    Optional<ProcessEnvironment> awaitEnvironment() {
        return environment.join();
    }

    /** Called after all bean definitions are loaded and before any bean is created. */
    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        BeanDefinitionRegistry definitions = (BeanDefinitionRegistry) beans;
        awaitEnvironment()
                .ifPresentOrElse(
                        processEnvironment -> processEnvironment.register(definitions),
                        // An empty context closes silently, whereas an aborted startup would log a warning.
                        () -> Stream.of(beans.getBeanDefinitionNames()).forEach(definitions::removeBeanDefinition));
    }

    private void loadContext(MergedContextConfiguration application) {
        try {
            STARTING_PROCESS.set(this);
            context.complete((ConfigurableApplicationContext)
                    ((SmartContextLoader) application.getContextLoader()).loadContext(withProperties(application)));
        } catch (Throwable e) {
            context.completeExceptionally(e);
        }
    }

    private static MergedContextConfiguration withProperties(MergedContextConfiguration application) {
        MergedContextConfiguration copy = new MergedContextConfiguration(
                application.getTestClass(),
                application.getLocations(),
                application.getClasses(),
                application.getContextInitializerClasses(),
                application.getActiveProfiles(),
                application.getPropertySourceDescriptors(),
                Stream.concat(Stream.of(application.getPropertySourceProperties()), PROPERTY_OVERRIDES.stream())
                        .toArray(String[]::new),
                application.getContextCustomizers(),
                application.getContextLoader(),
                null,
                application.getParent());
        return switch (application) {
            case WebMergedContextConfiguration web ->
                new WebMergedContextConfiguration(copy, web.getResourceBasePath());
            case ReactiveWebMergedContextConfiguration ignored -> new ReactiveWebMergedContextConfiguration(copy);
            default -> copy;
        };
    }
}
