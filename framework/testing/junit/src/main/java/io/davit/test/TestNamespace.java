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

    private final TestRun run;
    private final String name;
    private final ConfigurableListableBeanFactory beans;
    private final OperatorAccount account;
    private volatile boolean exists;
    private volatile @Nullable MissingPermissionsError refusal;

    TestNamespace(TestRun run, String name, ConfigurableListableBeanFactory beans, OperatorAccount account) {
        this.run = run;
        this.name = name;
        this.beans = beans;
        this.account = account;
    }

    /** Returns a unique name, such as {@code webpagestest-1f3a9c} for {@code WebPagesTest}. */
    static String nameFor(Class<?> test) {
        String words = test.getSimpleName().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
        return words.substring(0, Math.min(words.length(), MAX_PREFIX_LENGTH)) + "-"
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
        KubernetesClient client = run.objects().client();
        OperatedKinds kinds = OperatedKinds.of(beans);
        Stream.of(kinds.primary(), kinds.secondary())
                .flatMap(Set::stream)
                .forEach(run.objects().serialization()::registerKubernetesResource);
        run.definitions().install(kinds.primary(), client);
        if (!run.runsPods()) {
            run.definitions().installMissing(kinds.secondary(), client);
        }
        create(name, client);
        exists = true;
        account.grantInNamespace();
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
        remove();
    }

    /** Called without a {@code ContextClosedEvent} if the application failed to start. */
    @Override
    public void destroy() {
        remove();
    }

    private void remove() {
        if (exists) {
            exists = false;
            account.grantClusterWide();
            recordDenial(new TestCleanup(run, name).run());
        }
    }

    /** Stores the denied requests of a cleanup, which are null if there were none. */
    void recordDenial(@Nullable MissingPermissionsError rejected) {
        if (refusal == null) {
            refusal = rejected;
        }
    }

    /**
     * @throws MissingPermissionsError if an operator request was denied during a cleanup
     */
    void assertNoDenials() {
        MissingPermissionsError rejected = refusal;
        if (rejected != null) {
            throw rejected;
        }
    }
}
