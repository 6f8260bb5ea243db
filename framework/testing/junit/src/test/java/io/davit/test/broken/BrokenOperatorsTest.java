package io.davit.test.broken;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder.request;

import io.davit.test.ExploreFaults;
import io.davit.test.OperatorTest;
import io.davit.test.OptionalFault;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestExecutionResult.Status;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.bean.override.convention.TestBean;

/** Runs the tests of faulty operators, and checks their failure messages. */
@Tag("slow")
class BrokenOperatorsTest {

    static final String ORDER_YAML =
            "apiVersion: shop.davit.test/v1\nkind: Order\nmetadata: {name: tea}\nspec: {item: tea}";

    static LauncherSession session;

    @BeforeAll
    static void openSession() {
        session = LauncherFactory.openSession();
    }

    @AfterAll
    static void closeSession() {
        session.close();
    }

    /** Returns the message of the only failure in a test class. */
    private static String runAndGetOnlyFailure(Class<?> test) {
        List<String> failures = runAndCollectMessages(test).getOrDefault(Status.FAILED, List.of());
        assertThat(failures).hasSize(1);
        return failures.getFirst();
    }

    /** Returns the messages of the runs that did not pass. */
    private static Map<Status, List<String>> runAndCollectMessages(Class<?> test) {
        Map<Status, List<String>> messages = new EnumMap<>(Status.class);
        session.getLauncher().execute(request().selectors(selectClass(test)).build(), new TestExecutionListener() {
            @Override
            public void executionFinished(TestIdentifier run, TestExecutionResult result) {
                result.getThrowable()
                        .ifPresent(thrown -> messages.computeIfAbsent(result.getStatus(), any -> new ArrayList<>())
                                .add(thrown.getMessage()));
            }
        });
        return messages;
    }

    private static Order applyOrder(TestCluster cluster) {
        Order order = cluster.apply(ORDER_YAML);
        return cluster.await(Order.class, order.name(), it -> it.getStatus() != null);
    }

    @OperatorTest(UncheckedCreateReconciler.class)
    static class UncheckedCreateScenario {

        @ExploreFaults
        void createsAnInvoice(TestCluster cluster) {
            applyOrder(cluster);
        }
    }

    @Test
    void findsACreateWithoutAnExistenceCheck() {
        assertThat(runAndGetOnlyFailure(UncheckedCreateScenario.class))
                .startsWith(
                        "When the operator dies before 'apply status of Order tea', the test ends in a different state:")
                .contains("ConfigMap: 2 instead of 1 (tea-");
    }

    @Test
    void replaysAFailureFromItsSeed() {
        String found = runAndGetOnlyFailure(UncheckedCreateScenario.class);
        try {
            System.setProperty("davit.faults.seed", found.replaceAll("(?s).*-Ddavit.faults.seed=(\\d+).*", "$1"));
            assertThat(runAndGetOnlyFailure(UncheckedCreateScenario.class))
                    .startsWith(found.lines().findFirst().orElseThrow());
            System.setProperty("davit.faults.seed", "1");
            assertThat(runAndGetOnlyFailure(UncheckedCreateScenario.class))
                    .contains("\"1\", which cannot happen in this test");
        } finally {
            System.clearProperty("davit.faults.seed");
        }
    }

    @OperatorTest(UncheckedCreateReconciler.class)
    static class TimeLimitScenario {

        @ExploreFaults(
                value = {
                    "the watch event for 'apply status of Order tea' is delayed",
                    "all watches are closed at 'apply status of Order tea'",
                    "all watches expire at 'apply status of Order tea'"
                },
                timeLimit = "1ms")
        void createsAnInvoice(TestCluster cluster) {
            applyOrder(cluster);
        }
    }

    @Test
    void reportsTheFaultsThatATimeLimitLeavesOut() {
        List<String> skipped = new ArrayList<>();
        session.getLauncher()
                .execute(
                        request()
                                .selectors(selectClass(TimeLimitScenario.class))
                                .build(),
                        new TestExecutionListener() {
                            @Override
                            public void executionSkipped(TestIdentifier run, String reason) {
                                skipped.add(reason);
                            }
                        });

        assertThat(skipped).containsExactly("2 of 3 faults were not tried within the time limit");
    }

    @Test
    void triesTheFaultsOfALimitedExplorationInTheGivenOrder() {
        assertThat(firstFaultInOrder("one")).isEqualTo(firstFaultInOrder("one")).isNotEqualTo(firstFaultInOrder("two"));
    }

    private static String firstFaultInOrder(String order) {
        List<String> runs = new ArrayList<>();
        String previous = System.getProperty("davit.faults.order", "");
        System.setProperty("davit.faults.order", order);
        try {
            session.getLauncher()
                    .execute(
                            request()
                                    .selectors(selectClass(TimeLimitScenario.class))
                                    .build(),
                            new TestExecutionListener() {
                                @Override
                                public void executionStarted(TestIdentifier run) {
                                    runs.add(run.getDisplayName());
                                }
                            });
        } finally {
            System.setProperty("davit.faults.order", previous);
        }
        return runs.getLast();
    }

    @OperatorTest(BelievesItsCache.class)
    static class StaleCacheScenario {

        @ExploreFaults("the watch event for 'create ConfigMap tea-*' is delayed")
        void createsAnInvoice(TestCluster cluster) {
            applyOrder(cluster);
        }
    }

    @Test
    void findsAStaleCacheRead() {
        assertThat(runAndGetOnlyFailure(StaleCacheScenario.class))
                .startsWith(
                        "When the watch event for 'create ConfigMap tea-*' is delayed, the test ends in a different state:")
                .contains("ConfigMap: 2 instead of 1 (tea-");
    }

    @OperatorTest(EarlyFinalizerRemovalReconciler.class)
    static class EarlyFinalizerRemovalScenario {

        @TestBean
        Warehouse warehouse;

        static Warehouse warehouse() {
            return new Warehouse();
        }

        @ExploreFaults
        void releasesReservationOnOrderDeletion(TestCluster cluster) {
            Order order = applyOrder(cluster);
            cluster.delete(order);
            cluster.awaitDeleted(order);
        }
    }

    @Test
    void findsAFinalizerThatIsRemovedTooEarly() {
        assertThat(runAndGetOnlyFailure(EarlyFinalizerRemovalScenario.class))
                .contains("entry of Warehouse.reserved: 1 instead of 0 (tea)");
    }

    @OperatorTest(UnstableNameReconciler.class)
    static class UnstableNameScenario {

        @ExploreFaults
        void createsAnInvoice(TestCluster cluster) {
            applyOrder(cluster);
        }
    }

    @Test
    void detectsDuplicatesCausedByRandomNames() {
        assertThat(runAndGetOnlyFailure(UnstableNameScenario.class)).contains("ConfigMap: 2 instead of 1 (tea-");
    }

    @OperatorTest(SendsTwice.class)
    static class DuplicateSideEffectScenario {

        @TestBean
        Warehouse warehouse;

        static Warehouse warehouse() {
            return new Warehouse();
        }

        @Autowired
        TestCluster cluster;

        @ExploreFaults
        void sendsTheItem(KubernetesClient client) {
            applyOrder(cluster);
            assertThat(client.resources(Order.class).withName("tea").get()).isNotNull();
        }
    }

    @Test
    void findsADuplicatedSideEffect() {
        assertThat(runAndGetOnlyFailure(DuplicateSideEffectScenario.class))
                .contains(
                        "entry of Warehouse.sent: 2 instead of 1 (tea, tea)", "Warehouse.parcels: '2' instead of '1'");
    }

    abstract static class WithWarehouse {

        @TestBean
        Warehouse warehouse;

        static Warehouse warehouse() {
            return new Warehouse();
        }
    }

    @OperatorTest(SendsTwice.class)
    static class NonIdempotentCallScenario extends WithWarehouse {

        @ExploreFaults({
            "the operator dies before 'call SendsTwice.sent tea'",
            "the operator dies after 'call SendsTwice.sent tea'"
        })
        void becomesReadyAfterCrashAroundExternalCall(TestCluster cluster) {
            cluster.awaitReady(cluster.apply(ORDER_YAML));
        }

        @ExploreFaults({"'call SendsTwice.sent tea' fails", "the result of 'call SendsTwice.sent tea' is lost"})
        void becomesReadyAfterFailedExternalCall(TestCluster cluster) {
            cluster.awaitReady(cluster.apply(ORDER_YAML));
        }
    }

    @Test
    void findsAnExternalCallThatIsNotIdempotent() {
        assertThat(runAndCollectMessages(NonIdempotentCallScenario.class).get(Status.FAILED))
                .allMatch(message -> message.contains("Warehouse.sent: 2 instead of 1"))
                .map(message -> message.substring(0, message.indexOf(',')))
                .containsExactlyInAnyOrder(
                        "When the operator dies after 'call SendsTwice.sent tea'",
                        "When the result of 'call SendsTwice.sent tea' is lost");
    }

    @OperatorTest(Reserves.class)
    static class IdempotentCallScenario extends WithWarehouse {

        @ExploreFaults(atCallsOf = Warehouse.class)
        void reservesAndReleases(TestCluster cluster) {
            Order order = cluster.awaitReady(cluster.apply(ORDER_YAML));
            cluster.delete(order);
            cluster.awaitDeleted(order);
        }
    }

    @Test
    void acceptsIdempotentExternalCalls() {
        assertThat(runAndCollectMessages(IdempotentCallScenario.class)).doesNotContainKey(Status.FAILED);
    }

    @OperatorTest(DatabaseUsers.class)
    static class BeanCallScenario {

        @TestBean
        Database database;

        static Database database() {
            return new Database();
        }

        @ExploreFaults(atWrites = false, atCallsOf = Database.class)
        void createsAUser(TestCluster cluster) {
            cluster.awaitReady(cluster.apply(ORDER_YAML));
        }

        @ExploreFaults(atWrites = false, atCallsOf = Database.class)
        void dropsAUser(TestCluster cluster) {
            Order order = cluster.awaitReady(cluster.apply(ORDER_YAML));
            cluster.delete(order);
            cluster.awaitDeleted(order);
        }

        @ExploreFaults(atCallsOf = Warehouse.class)
        void namesAnUnusedBean(TestCluster cluster) {
            createsAUser(cluster);
        }
    }

    @Test
    void findsBugsBetweenTheCallsOfABean() {
        assertThat(runAndCollectMessages(BeanCallScenario.class).get(Status.FAILED))
                .satisfiesExactlyInAnyOrder(
                        message -> assertThat(message)
                                .contains(
                                        "When the operator dies before 'call Database.grant'",
                                        "Database.grants: 0 instead of 1"),
                        message -> assertThat(message)
                                .contains("When 'call Database.drop' fails", "Database.users: 1 instead of 0"),
                        message -> assertThat(message).contains("names Warehouse, but the operators call no bean"));
    }

    @OperatorTest(PollingProcedure.class)
    static class PollingScenario {

        @ExploreFaults("'call PollingProcedure.pack tea' fails")
        void finishes(TestCluster cluster) {
            cluster.awaitReady(cluster.apply(ORDER_YAML));
        }
    }

    @Test
    void acceptsAProcedureWithManyWaits() {
        assertThat(runAndCollectMessages(PollingScenario.class)).isEmpty();
    }

    @OperatorTest(UncheckedCreateReconciler.class)
    static class InvariantScenario {

        @ExploreFaults
        void createsOneInvoice(TestCluster cluster) {
            cluster.addInvariant(
                    "at most one invoice", state -> state.list(ConfigMap.class).size() <= 1);
            applyOrder(cluster);
        }

        @Test
        void endsWithoutAWait(TestCluster cluster) {
            cluster.addInvariant("no orders", state -> state.list(Order.class).isEmpty());
            cluster.apply(ORDER_YAML);
        }
    }

    @Test
    void checksInvariantsWithAndWithoutFaults() {
        assertThat(runAndCollectMessages(InvariantScenario.class).get(Status.FAILED))
                .satisfiesExactlyInAnyOrder(
                        message -> assertThat(message)
                                .contains(
                                        "When the operator dies before 'apply status of Order tea'",
                                        "\"at most one invoice\" is violated after ConfigMap tea-"),
                        message ->
                                assertThat(message).contains("\"no orders\" is violated after Order tea was created"));
    }

    abstract static class RestartScenario {

        @ExploreFaults(atWrites = false, include = OptionalFault.RESTART_BETWEEN_CHANGES)
        void reconcilesAnUpdatedOrder(TestCluster cluster) {
            cluster.awaitReady(cluster.apply(ORDER_YAML));
            cluster.awaitReady(cluster.apply(ORDER_YAML.replace("item: tea", "item: coffee")));
        }
    }

    @OperatorTest(RegeneratesKeys.class)
    static class RegeneratedKeyScenario extends RestartScenario {}

    @Test
    void detectsRegeneratedSecretValue() {
        assertThat(runAndGetOnlyFailure(RegeneratedKeyScenario.class))
                .contains("destructive steps", "Secret tea .data.key was replaced");
    }

    @OperatorTest(RecreatesServers.class)
    static class RecreatedStatefulSetScenario extends RestartScenario {

        @ExploreFaults(
                value = "the operator restarts before the 2nd 'apply Order tea' of the test",
                disposable = "StatefulSet")
        void toleratesRecreatingADisposableObject(TestCluster cluster) {
            reconcilesAnUpdatedOrder(cluster);
        }
    }

    @Test
    void findsARecreatedStatefulSetUnlessItIsDisposable() {
        assertThat(runAndGetOnlyFailure(RecreatedStatefulSetScenario.class))
                .contains("StatefulSet tea was deleted and created again");
    }

    @OperatorTest(InMemoryWaitReconciler.class)
    static class MissedEventScenario {

        @ExploreFaults("the operator dies before 'apply status of Order tea'")
        void waitsForThePayment(TestCluster cluster) {
            cluster.apply(ORDER_YAML);
            ConfigMap invoice = cluster.await(ConfigMap.class, "tea");
            cluster.awaitIdle();
            cluster.apply(new ConfigMapBuilder(invoice).addToData("paid", "yes").build());
            cluster.await(Order.class, "tea", it -> it.getStatus() != null);
        }
    }

    @Test
    void detectsReconcilerStuckAfterMissedEvent() {
        assertThat(runAndGetOnlyFailure(MissedEventScenario.class))
                .contains("When the operator dies before 'apply status of Order tea'", "Order tea is not as expected");
    }

    @OperatorTest(NameReuseRejectingReconciler.class)
    static class LeftoverStateScenario {

        @ExploreFaults
        void reconcilesANewOrder(TestCluster cluster) {
            applyOrder(cluster);
        }
    }

    @Test
    void repeatsRunInNewProcessWhenReusedProcessFails() {
        Map<Status, List<String>> messages = runAndCollectMessages(LeftoverStateScenario.class);

        assertThat(messages).doesNotContainKey(Status.FAILED);
        assertThat(messages.get(Status.ABORTED))
                .containsOnlyOnce("will be repeated in a new process, because this one was reused from earlier runs");
    }

    @OperatorTest(InMemoryChangeDetectionReconciler.class)
    static class LostStateScenario {

        @ExploreFaults(atWrites = false, include = OptionalFault.RESTART_BETWEEN_CHANGES)
        void reconcilesAnUpdatedOrder(TestCluster cluster) {
            applyOrder(cluster);
            cluster.apply(ORDER_YAML.replace("item: tea", "item: coffee"));
        }
    }

    @Test
    void findsStateLostInARestartBetweenTwoChanges() {
        assertThat(runAndGetOnlyFailure(LostStateScenario.class))
                .startsWith(
                        "When the operator is down during the 2nd 'apply Order tea' of the test, the test ends in a different state:")
                .contains("'ordered' instead of 'changed'");
    }

    @OperatorTest(InMemoryChangeDetectionReconciler.class)
    static class ImpossibleFaultScenario {

        @ExploreFaults(include = OptionalFault.RESTART_BETWEEN_CHANGES)
        void reconcilesANewOrder(TestCluster cluster) {
            applyOrder(cluster);
        }
    }

    @Test
    void failsWhenRequestedFaultCannotBeInjected() {
        assertThat(runAndGetOnlyFailure(ImpossibleFaultScenario.class))
                .contains("includes RESTART_BETWEEN_CHANGES, which cannot happen here: the test does not change");
    }

    @OperatorTest(ReplacesPasswords.class)
    static class RestoredDependentsScenario {

        @ExploreFaults("dependents are restored from a backup at the end of the test")
        void createsALogin(TestCluster cluster) {
            applyOrder(cluster);
        }
    }

    @Test
    void detectsSecretDataReplacedAfterRestore() {
        assertThat(runAndGetOnlyFailure(RestoredDependentsScenario.class))
                .startsWith("When dependents are restored from a backup at the end of the test")
                .contains("the operators replaced the data of the restored Secret tea");
    }

    @OperatorTest(InMemoryChangeDetectionReconciler.class)
    static class UnreadableObjectScenario {

        @ExploreFaults("a list has an unreadable Order")
        void reconcilesANewOrder(TestCluster cluster) {
            applyOrder(cluster);
        }
    }

    /** Davit's client decodes each object separately, also for the informers of java-operator-sdk. */
    @Test
    void reconcilerToleratesUndeserializableObjectInList() {
        assertThat(runAndCollectMessages(UnreadableObjectScenario.class)).isEmpty();
    }

    @OperatorTest(ReleasesWithoutRight.class)
    static class CleanupPermissionScenario {

        @Test
        void leavesItsResourceForTestCleanup(TestCluster cluster) {
            applyOrder(cluster);
        }
    }

    @Test
    void detectsPermissionsMissingDuringCleanup() {
        assertThat(runAndGetOnlyFailure(CleanupPermissionScenario.class))
                .startsWith("the operators lack permissions:\n  ReleasesWithoutRight.cleanup (")
                .contains("may not get secrets");
    }
}
