package io.davit.operator.runtime.reconcile.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.BeforeDisruption;
import io.davit.operator.Desired;
import io.davit.operator.Task;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.Item;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** "Back up before each upgrade" in {@code rolling-upgrades.md}. */
class DeadlocksTest {

    interface Tiers {

        @Task
        void backup(Item item);

        @Desired
        ConfigMap config(Item item);

        @Desired
        StatefulSet servers(Item item);

        @Desired
        Deployment proxies(Item item);

        @BeforeDisruption("servers")
        void releaseServer(Item item, Pod pod);

        @BeforeDisruption("proxies")
        void releaseProxy(Item item, Deployment proxy);
    }

    private static final OperatorPlan PLAN = OperatorPlan.of(Tiers.class);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # members                    | seconds since the restart | backup may start
        down last                    | 599                       | false
        down last                    | 600                       | true
        down last-repair             | 0                         | true
        removing                     | 0                         | true
        down                         | 600                       | false
        ready, other-group down last | 600                       | false
        """)
    void awaitedTaskStartsTenMinutesAfterAFailedRestart(String members, int seconds, boolean starts) {
        Deadlocks deadlocks = find(TestMembers.of(members), seconds, Map.of("servers", List.of("config", "backup")));

        assertThat(deadlocks.awaitedTasks()).isEqualTo(starts ? List.of(PLAN.step("backup")) : List.of());
    }

    @Test
    void followsTheWaitsOfAnotherTierEvenInACycle() {
        Map<String, List<String>> waits =
                Map.of("servers", List.of("proxies"), "proxies", List.of("servers", "backup"));

        assertThat(find(TestMembers.of("down last"), 600, waits).awaitedTasks()).containsExactly(PLAN.step("backup"));
    }

    @Test
    void onlyMembersOfTheAwaitedTierMayGoAhead() {
        TestMembers members = TestMembers.of("down last, ready, other-group");
        Member.Id disrupted = members.get(0).id();
        Deadlocks forProxies = find(members, 600, Map.of("servers", List.of("proxies", "servers")));
        Deadlocks forOthers = find(members, 600, Map.of("servers", List.of("backup", "config")));

        assertThat(forProxies.waitsFor(disrupted, members.get(2).id())).isTrue();
        assertThat(forProxies.waitsFor(disrupted, members.get(1).id())).isFalse();
        assertThat(forOthers.waitsFor(disrupted, members.get(2).id())).isFalse();
    }

    private static Deadlocks find(TestMembers members, int seconds, Map<String, List<String>> waits) {
        return Deadlocks.find(
                PLAN,
                members.roster(),
                TestMembers.DISRUPTED_AT.plusSeconds(seconds),
                step -> waits.getOrDefault(step.name(), List.of()).stream()
                        .map(PLAN::step)
                        .collect(Collectors.toSet()));
    }
}
