package io.davit.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.operator.client.KubernetesClients;
import io.davit.operator.josdk.ConfigurationServiceCustomizer;
import io.davit.operator.josdk.ControllerConfigurationCustomizer;
import io.davit.operator.runtime.cluster.JosdkCustomizers;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.config.Cloner;
import io.javaoperatorsdk.operator.api.config.ConfigurationServiceOverrider;
import io.javaoperatorsdk.operator.api.config.ControllerConfigurationOverrider;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfigurationBuilder;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.retry.GenericRetry;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

class JosdkCustomizersTest {

    static class Events implements ConfigurationServiceCustomizer, Metrics, Cloner {
        final List<String> seen = new CopyOnWriteArrayList<>();

        @Override
        public void customize(ConfigurationServiceOverrider settings) {
            settings.withMetrics(this).withResourceCloner(this).withConcurrentReconciliationThreads(1);
        }

        @Override
        public <T> T timeControllerExecution(ControllerExecution<T> execution) throws Exception {
            seen.add("timed");
            return execution.execute();
        }

        @Override
        public <R extends HasMetadata> R clone(R resource) {
            seen.add("cloned");
            return resource;
        }
    }

    record FailingReconciler(Events events) implements Reconciler<Item> {
        @Override
        public UpdateControl<Item> reconcile(Item item, Context<Item> context) {
            throw new IllegalStateException("failed on purpose");
        }

        @Override
        public ErrorStatusUpdateControl<Item> updateErrorStatus(Item item, Context<Item> context, Exception failure) {
            if (context.getRetryInfo().orElseThrow().isLastAttempt()) {
                events.seen.add("gave up");
            }
            return ErrorStatusUpdateControl.noStatusUpdate();
        }
    }

    static class OneRetry implements ControllerConfigurationCustomizer {
        @Override
        public void customize(Reconciler<?> reconciler, ControllerConfigurationOverrider<?> settings) {
            if (reconciler instanceof FailingReconciler) {
                settings.withRetry(new GenericRetry().setMaxAttempts(1).setInitialInterval(10));
            }
        }
    }

    static class OwnElection implements ConfigurationServiceCustomizer {
        @Override
        public void customize(ConfigurationServiceOverrider settings) {
            settings.withLeaderElectionConfiguration(
                    LeaderElectionConfigurationBuilder.aLeaderElectionConfiguration("own")
                            .build());
        }
    }

    @Test
    void appliesTheRetriesMetricsAndClonerOfTheApplication() {
        try (TestServer server = new TestServer()) {
            server.installCrds(Item.class);
            new Items(server).apply("nobody", "a", "1");
            try (var application =
                    server.startApplication(List.of(Events.class, FailingReconciler.class, OneRetry.class))) {
                List<String> seen = application.getBean(Events.class).seen;

                TestServer.await("gave up", () -> seen.contains("gave up"));

                assertThat(seen).contains("cloned").filteredOn("timed"::equals).hasSize(2);
            }
        }
    }

    @Test
    void doesNotStartWithItsOwnLeaderElection() {
        try (TestServer server = new TestServer()) {
            assertThatThrownBy(() -> server.startApplication(List.of(OwnElection.class)))
                    .hasStackTraceContaining("set davit.operator.leader-election.* instead");
        }
    }

    @Test
    void rejectsAnotherClientOrExecutor() {
        try (KubernetesClient client = KubernetesClients.create(Config.empty());
                ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            JosdkCustomizers customizers = new JosdkCustomizers(
                    List.of(
                            settings -> settings.withUseSSAToPatchPrimaryResource(false)
                                    .withCloseClientOnStop(false),
                            settings -> settings.withKubernetesClient(client).withCloseClientOnStop(true),
                            settings -> settings.withExecutorService(executor)),
                    List.of());

            assertThat(customizers.findRejectedSettings())
                    .map(line -> line.substring(0, line.indexOf(':')))
                    .containsExactly("withKubernetesClient", "withCloseClientOnStop", "withExecutorService");
        }
    }
}
