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

/** Runs tests that fail, and reads what they say. */
@Tag("e2e")
class BrokenOperatorsTest {

    static final String ORDER_YAML =
            "apiVersion: shop.davit.test/v1\nkind: Order\nmetadata: {name: tea}\nspec: {item: tea}";

    static LauncherSession session;

    @BeforeAll
    static void openSession() {
        session = LauncherFactory.openSession();
    }

    @AfterAll
    static void close() {
        session.close();
    }

    /** What the only failure of a test class says. */
    private static String failureOf(Class<?> test) {
        List<String> failures = messagesOf(test).getOrDefault(Status.FAILED, List.of());
        assertThat(failures).hasSize(1);
        return failures.getFirst();
    }

    /** Of the runs that did not pass. */
    private static Map<Status, List<String>> messagesOf(Class<?> test) {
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

    @OperatorTest(CreatesOnce.class)
    static class Creating {

        @ExploreFaults
        void createsAnInvoice(TestCluster cluster) {
            applyOrder(cluster);
        }
    }

    @Test
    void findsACreateWithoutAnExistenceCheck() {
        assertThat(failureOf(Creating.class))
                .startsWith(
                        "When the operator dies before 'apply status of Order tea', the test ends in a different state:")
                .contains("ConfigMap: 2 instead of 1 (tea-");
    }

    @Test
    void replaysAFailureFromItsSeed() {
        String found = failureOf(Creating.class);
        try {
            System.setProperty("davit.faults.seed", found.replaceAll("(?s).*-Ddavit.faults.seed=(\\d+).*", "$1"));
            assertThat(failureOf(Creating.class))
                    .startsWith(found.lines().findFirst().orElseThrow());
            System.setProperty("davit.faults.seed", "1");
            assertThat(failureOf(Creating.class)).contains("\"1\", which cannot happen in this test");
        } finally {
            System.clearProperty("davit.faults.seed");
        }
    }

    @OperatorTest(BelievesItsCache.class)
    static class Caching {

        @ExploreFaults("the watch is late to tell of 'create ConfigMap tea-*'")
        void createsAnInvoice(TestCluster cluster) {
            applyOrder(cluster);
        }
    }

    @Test
    void findsAStaleCacheRead() {
        assertThat(failureOf(Caching.class))
                .startsWith(
                        "When the watch is late to tell of 'create ConfigMap tea-*', the test ends in a different state:")
                .contains("ConfigMap: 2 instead of 1 (tea-");
    }

    @OperatorTest(ReleasesTooEarly.class)
    static class Releasing {

        @TestBean
        Warehouse warehouse;

        static Warehouse warehouse() {
            return new Warehouse();
        }

        @ExploreFaults
        void releasesWhatWasReserved(TestCluster cluster) {
            Order order = applyOrder(cluster);
            cluster.delete(order);
            cluster.awaitDeleted(order);
        }
    }

    @Test
    void findsAFinalizerThatIsRemovedTooEarly() {
        assertThat(failureOf(Releasing.class)).contains("entry of Warehouse.reserved: 1 instead of 0 (tea)");
    }

    @OperatorTest(NamesAnew.class)
    static class Naming {

        @ExploreFaults
        void createsAnInvoice(TestCluster cluster) {
            applyOrder(cluster);
        }
    }

    @Test
    void findsUnstableNames() {
        assertThat(failureOf(Naming.class)).contains("ConfigMap: 2 instead of 1 (tea-");
    }

    @OperatorTest(SendsTwice.class)
    static class Sending {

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
        assertThat(failureOf(Sending.class))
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
    static class Calling extends WithWarehouse {

        @ExploreFaults({
            "the operator dies before 'call SendsTwice.sent tea'",
            "the operator dies after 'call SendsTwice.sent tea'"
        })
        void crashes(TestCluster cluster) {
            cluster.awaitReady(cluster.apply(ORDER_YAML));
        }

        @ExploreFaults({"'call SendsTwice.sent tea' fails", "the result of 'call SendsTwice.sent tea' is lost"})
        void fails(TestCluster cluster) {
            cluster.awaitReady(cluster.apply(ORDER_YAML));
        }
    }

    @Test
    void findsAnExternalCallThatIsNotIdempotent() {
        assertThat(messagesOf(Calling.class).get(Status.FAILED))
                .allMatch(message -> message.contains("Warehouse.sent: 2 instead of 1"))
                .map(message -> message.substring(0, message.indexOf(',')))
                .containsExactlyInAnyOrder(
                        "When the operator dies after 'call SendsTwice.sent tea'",
                        "When the result of 'call SendsTwice.sent tea' is lost");
    }

    @OperatorTest(Reserves.class)
    static class Reserving extends WithWarehouse {

        @ExploreFaults
        void reservesAndReleases(TestCluster cluster) {
            Order order = cluster.awaitReady(cluster.apply(ORDER_YAML));
            cluster.delete(order);
            cluster.awaitDeleted(order);
        }
    }

    @Test
    void acceptsIdempotentExternalCalls() {
        assertThat(messagesOf(Reserving.class)).doesNotContainKey(Status.FAILED);
    }

    abstract static class Restarting {

        @ExploreFaults(atWrites = false, include = OptionalFault.RESTART_BETWEEN_CHANGES)
        void reconcilesAnUpdatedOrder(TestCluster cluster) {
            cluster.awaitReady(cluster.apply(ORDER_YAML));
            cluster.awaitReady(cluster.apply(ORDER_YAML.replace("item: tea", "item: coffee")));
        }
    }

    @OperatorTest(RegeneratesKeys.class)
    static class Regenerating extends Restarting {}

    @Test
    void findsARegeneratedKey() {
        assertThat(failureOf(Regenerating.class)).contains("destructive steps", "Secret tea .data.key was replaced");
    }

    @OperatorTest(RecreatesServers.class)
    static class Recreating extends Restarting {

        @ExploreFaults(
                value = "the operator restarts before the 2nd 'apply Order tea' of the test",
                disposable = "StatefulSet")
        void toleratesRecreatingADisposableObject(TestCluster cluster) {
            reconcilesAnUpdatedOrder(cluster);
        }
    }

    @Test
    void findsARecreatedStatefulSetUnlessItIsDisposable() {
        assertThat(failureOf(Recreating.class)).contains("StatefulSet tea was deleted and created again");
    }

    @OperatorTest(MissesAnswers.class)
    static class Waiting {

        @ExploreFaults
        void waitsForThePayment(TestCluster cluster) {
            cluster.apply(ORDER_YAML);
            ConfigMap invoice = cluster.await(ConfigMap.class, "tea");
            cluster.awaitIdle();
            cluster.apply(new ConfigMapBuilder(invoice).addToData("paid", "yes").build());
            cluster.await(Order.class, "tea", it -> it.getStatus() != null);
        }
    }

    @Test
    void findsAWaitForAMissedEvent() {
        assertThat(failureOf(Waiting.class))
                .contains("When the operator dies before 'apply status of Order tea'", "Order tea is not as expected");
    }

    @OperatorTest(RemembersNames.class)
    static class Remembering {

        @ExploreFaults
        void reconcilesANewOrder(TestCluster cluster) {
            applyOrder(cluster);
        }
    }

    @Test
    void doesNotBlameAFaultForStateFromEarlierRuns() {
        Map<Status, List<String>> messages = messagesOf(Remembering.class);

        assertThat(messages).doesNotContainKey(Status.FAILED);
        assertThat(messages.get(Status.ABORTED))
                .containsOnlyOnce("will be repeated in a new process, because this one was reused from earlier runs");
    }

    @OperatorTest(RemembersItems.class)
    static class Changing {

        @ExploreFaults(atWrites = false, include = OptionalFault.RESTART_BETWEEN_CHANGES)
        void reconcilesAnUpdatedOrder(TestCluster cluster) {
            applyOrder(cluster);
            cluster.apply(ORDER_YAML.replace("item: tea", "item: coffee"));
        }
    }

    @Test
    void findsStateLostInARestartBetweenTwoChanges() {
        assertThat(failureOf(Changing.class))
                .startsWith(
                        "When the operator is down during the 2nd 'apply Order tea' of the test, the test ends in a different state:")
                .contains("'ordered' instead of 'changed'");
    }

    @OperatorTest(RemembersItems.class)
    static class NeverChanging {

        @ExploreFaults(include = OptionalFault.RESTART_BETWEEN_CHANGES)
        void reconcilesANewOrder(TestCluster cluster) {
            applyOrder(cluster);
        }
    }

    @Test
    void rejectsAnIncludedFaultThatCannotHappen() {
        assertThat(failureOf(NeverChanging.class))
                .contains("includes RESTART_BETWEEN_CHANGES, which cannot happen here: the test does not change");
    }

    @OperatorTest(ReplacesPasswords.class)
    static class Restoring {

        @ExploreFaults("dependents are restored from a backup at the end of the test")
        void createsALogin(TestCluster cluster) {
            applyOrder(cluster);
        }
    }

    @Test
    void findsAPasswordThatARestoreLoses() {
        assertThat(failureOf(Restoring.class))
                .startsWith("When dependents are restored from a backup at the end of the test")
                .contains("the operators replaced the data of the restored Secret tea");
    }

    @OperatorTest(RemembersItems.class)
    static class Reading {

        @ExploreFaults("a list has an unreadable Order")
        void reconcilesANewOrder(TestCluster cluster) {
            applyOrder(cluster);
        }
    }

    /** Davit's client decodes each object separately, also for the informers of java-operator-sdk. */
    @Test
    void aReconcilerToleratesAnUnreadableNeighbor() {
        assertThat(messagesOf(Reading.class)).isEmpty();
    }

    @OperatorTest(ReleasesWithoutRight.class)
    static class CleaningUp {

        @Test
        void leavesItsResourceForTestCleanup(TestCluster cluster) {
            applyOrder(cluster);
        }
    }

    @Test
    void findsPermissionsThatOnlyTheCleanUpNeeds() {
        assertThat(failureOf(CleaningUp.class))
                .startsWith("the operators lack permissions:\n  ReleasesWithoutRight.cleanup (")
                .contains("may not get secrets");
    }
}
