package io.davit.test;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;

/**
 * The namespace of a test class.
 *
 * <p>It is created, along with the CRDs, before the operators start. It is deleted, along with the test's objects,
 * before they stop, so that they can handle finalizers.
 */
final class TestNamespace implements SmartLifecycle, ApplicationListener<ContextClosedEvent>, DisposableBean {

    private static final int MAX_PREFIX_LENGTH = 50;

    private final TestRun testRun;
    private final String name;
    private final ConfigurableListableBeanFactory beanFactory;
    private final OperatorServiceAccount serviceAccount;
    private volatile boolean exists;
    private volatile @Nullable MissingPermissionsError permissionsError;

    TestNamespace(
            TestRun testRun,
            String name,
            ConfigurableListableBeanFactory beanFactory,
            OperatorServiceAccount serviceAccount) {
        this.testRun = testRun;
        this.name = name;
        this.beanFactory = beanFactory;
        this.serviceAccount = serviceAccount;
    }

    /** Returns a unique name, such as {@code webpagestest-1f3a9c} for {@code WebPagesTest}. */
    static String nameFor(Class<?> test) {
        String prefix = test.getSimpleName().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
        return prefix.substring(0, Math.min(prefix.length(), MAX_PREFIX_LENGTH)) + "-"
                + UUID.randomUUID().toString().substring(0, 6);
    }

    /** Starts before all beans that use the default phase. */
    @Override
    public int getPhase() {
        return Integer.MIN_VALUE;
    }

    @Override
    public void start() {
        if (exists) {
            return;
        }
        KubernetesClient client = testRun.objectAccess().client();
        OperatorKinds kinds = OperatorKinds.of(beanFactory);
        Stream.of(kinds.primaryKinds(), kinds.secondaryKinds())
                .flatMap(Set::stream)
                .forEach(testRun.objectAccess().serialization()::registerKubernetesResource);
        testRun.crds().install(kinds, client);
        if (!testRun.runsPods()) {
            testRun.crds().installMissing(kinds.secondaryKinds(), client);
        }
        create(name, client);
        testRun.operators().targets().createNamespacesFor(name);
        exists = true;
        serviceAccount.grantInNamespace();
        SharedCluster.get().awaitControllers();
    }

    static void create(String name, KubernetesClient client) {
        client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .addToLabels("app.kubernetes.io/managed-by", "davit-test")
                        .endMetadata()
                        .build())
                .create();
        SharedCluster cluster = SharedCluster.get();
        if (cluster.hasControllerManager()) {
            // Pods are rejected until it exists.
            client.serviceAccounts()
                    .inNamespace(name)
                    .withName("default")
                    .waitUntilCondition(Objects::nonNull, cluster.timeout().toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public void stop() {
        // Others that use the namespace may still run.
    }

    @Override
    public boolean isRunning() {
        return exists;
    }

    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        deleteNamespace();
    }

    /** Called without a {@code ContextClosedEvent} if the application failed to start. */
    @Override
    public void destroy() {
        deleteNamespace();
    }

    private void deleteNamespace() {
        if (exists) {
            exists = false;
            testRun.operators().loadedObjects().ifPresent(LoadedObjects::unload);
            serviceAccount.grantClusterWide();
            recordDenial(new TestCleanup(testRun, name).run());
        }
    }

    /** Stores the denied requests of a cleanup, which are null if there were none. */
    void recordDenial(@Nullable MissingPermissionsError error) {
        if (permissionsError == null) {
            permissionsError = error;
        }
    }

    /**
     * @throws MissingPermissionsError if an operator request was denied during a cleanup
     */
    void assertNoDenials() {
        MissingPermissionsError error = permissionsError;
        if (error != null) {
            throw error;
        }
    }
}
