package io.davit.operator.runtime.reconcile.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.reconcile.Site;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RolloutCoordinatorTest extends PacedTests {

    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Duration HALTED_INTERVAL = Duration.ofSeconds(30);

    private final List<Duration> polls = new ArrayList<>();
    private final List<String> enqueued = new ArrayList<>();
    private RolloutCoordinator coordinator;

    @BeforeEach
    void connect() {
        release("2");
        coordinator = operator.coordinator();
        coordinator.connect(
                time -> polls.add(Duration.between(operator.now(), time)),
                (key, reason) -> enqueued.add(key.name() + ": " + reason));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # before    | after                      | seconds until the poll
        SETTLED     | SETTLED                    |
        SETTLED     | PENDING                    | 5
        PENDING     | SETTLED                    | 5
        PENDING     | PENDING                    | 30
        PENDING     | PENDING CHANGE             | 5
        PENDING     | PENDING NEW                | 0
        PENDING     | PENDING REPAIR_OR_FAILOVER | 0
        PENDING NEW | PENDING NEW                | 30
        STARTING    | UPDATING                   | 0
        UPDATING    | UPDATING                   | 30
        UPDATING    | FAILED                     | 0
        FAILED      | FAILED                     | 30
        UPDATING    | SETTLED                    | 0
        """)
    void pollsSoonerTheMoreAChangeMattersToOthers(String before, String after, @Nullable Integer seconds) {
        poll();

        coordinator.onReconciled(namespace.key("a"), stateOf(before), stateOf(after));

        assertThat(polls)
                .isEqualTo(Stream.ofNullable(seconds).map(Duration::ofSeconds).toList());
    }

    @Test
    void onlyBringsAPollForward() {
        Key key = namespace.key("a");

        coordinator.onReconciled(key, stateOf("PENDING"), stateOf("PENDING"));
        coordinator.onReconciled(key, stateOf("PENDING"), stateOf("PENDING"));
        coordinator.onReconciled(key, stateOf("UPDATING"), stateOf("SETTLED"));
        coordinator.onReconciled(key, stateOf("SETTLED"), stateOf("PENDING"));

        assertThat(polls).containsExactly(INTERVAL, Duration.ZERO);
    }

    @Test
    void enqueuesAllResourcesOnceAndThenOnlyThoseWhoseTurnItIs() {
        store("a", "PENDING");
        store("b", "PENDING");
        store("c", "SETTLED");

        poll();
        assertThat(enqueued).containsExactly("a: it is its turn in the rollout", "b: the state of the rollout changed");
        assertThat(polls).containsExactly(INTERVAL);

        poll();
        assertThat(enqueued).containsExactly("a: it is its turn in the rollout");
    }

    @Test
    void tellsTheResourcesOfAHaltAndOfItsEndAndPollsLessOftenMeanwhile() {
        store("a", "UPDATING");
        store("b", "PENDING");
        poll();

        store("a", "FAILED");
        poll();
        assertThat(enqueued).contains("b: the state of the rollout changed");
        assertThat(polls).containsExactly(HALTED_INTERVAL);
        assertThat(coordinator.findFailure(Set.of("Secret/other", RolloutState.RELEASE)))
                .contains(namespace.key("a"));

        poll();
        assertThat(enqueued).isEmpty();

        store("a", "UPDATING");
        poll();
        assertThat(enqueued).contains("b: the state of the rollout changed");
    }

    @Test
    void tellsOnlyUnreadyResourcesThatAnotherHasProvenTheRelease() {
        store("a", "UPDATING unready");
        store("b", "UPDATING");
        store("c", "PENDING");
        store("d", proof("1"));
        poll();
        assertThat(coordinator.standing()).isEqualTo(RolloutOrder.Standing.UNPROVEN);

        store("d", proof("2"));
        poll();

        assertThat(coordinator.standing()).isEqualTo(RolloutOrder.Standing.PROVEN);
        assertThat(enqueued).containsExactly("a: the state of the rollout changed");
    }

    @Test
    void publishesTheNumberOfResourcesInEachPhase() {
        List<String> states = List.of("PENDING", "PENDING", "STARTING", "UPDATING", "UPDATING", "FAILED", "SETTLED");
        for (int i = 0; i < states.size(); i++) {
            store("site-" + i, states.get(i));
        }

        poll();

        assertThat(operator.meters().get("davit.operator.rollout.resources").gauges())
                .map(gauge -> gauge.getId().getTag("state") + " " + (int) gauge.value())
                .containsExactlyInAnyOrder("pending 3", "updating 2", "failed 1");
        coordinator.close();
        assertThat(operator.meters().find("davit.operator.rollout.resources").gauges())
                .isEmpty();
    }

    @Test
    void withdrawsItsOffersIfAnotherReplicaHasClaimedTheLastTurn() {
        store("a", "PENDING");
        store("b", "PENDING");
        poll();
        store("a", "STARTING");
        assertThat(coordinator.confirm(namespace.key("a"))).isTrue();
        assertThat(coordinator.isTurnOf(namespace.key("a"))).isTrue();

        store("b", "STARTING");

        assertThat(coordinator.confirm(namespace.key("a"))).isFalse();
        assertThat(coordinator.isTurnOf(namespace.key("a"))).isFalse();
    }

    @Test
    void resourceThatDoesNotTakeItsTurnStaysAtTheEndOfTheLine() {
        store("a", "PENDING");
        store("b", "PENDING");
        poll();
        operator.advance(DEADLINE);
        poll();
        assertThat(coordinator.isTurnOf(namespace.key("b"))).isFalse();

        operator.advance(Duration.ofSeconds(1));

        for (int i = 0; i < 2; i++) {
            poll();
            assertThat(enqueued).containsExactly("b: it is its turn in the rollout");
        }
    }

    @Test
    void offerThatHasEndedDoesNotCountAsMissed() {
        store("a", "PENDING");
        store("b", "PENDING");
        poll();
        store("c", "FAILED");
        poll();
        operator.advance(DEADLINE.multipliedBy(2));
        store("c", "SETTLED");

        poll();

        assertThat(coordinator.isTurnOf(namespace.key("a"))).isTrue();
    }

    @Test
    void newTermStartsWithoutOffers() {
        store("a", "PENDING");
        store("b", "PENDING");
        poll();
        operator.advance(DEADLINE.multipliedBy(2));

        coordinator.reset();

        assertThat(coordinator.hasLooked()).isFalse();
        poll();
        assertThat(coordinator.isTurnOf(namespace.key("a"))).isTrue();
    }

    @Test
    void tenantTakesNoPartInTheRolloutOfAnotherNamespace() {
        store("a", States.of("FAILED", "Secret/other/tls", operator.now()));
        store("b", referencing("Secret/other/tls"));

        poll();

        assertThat(coordinator.findFailure(Set.of("Secret/other/tls"))).isEmpty();
        assertThat(coordinator.isShared("Secret/other/tls", namespace.key("a"))).isFalse();
        assertThat(polls).isEmpty();
    }

    @Test
    void listsTheUsersOfAReferenceAtMostOncePerInterval() {
        String secret = "Secret/" + namespace.key("tls");
        store("a", referencing(secret));
        assertThat(coordinator.isShared(secret, namespace.key("a"))).isFalse();
        store("b", referencing(secret));
        assertThat(coordinator.isShared(secret, namespace.key("a"))).isFalse();

        operator.advance(INTERVAL);

        assertThat(coordinator.isShared(secret, namespace.key("a"))).isTrue();
    }

    private RolloutState proof(String release) {
        RolloutState settled = stateOf("SETTLED");
        return new RolloutState(
                settled.applied(),
                settled.previous(),
                new RolloutState.Proof(release, operator.now(), false),
                Map.of(),
                null);
    }

    private RolloutState referencing(String reference) {
        RolloutState settled = stateOf("SETTLED");
        RolloutState.Applied applied = settled.applied();
        return new RolloutState(
                applied.with(applied.inputs().completedWith(Map.of(reference, "digest")), applied.progress()),
                settled.previous(),
                null,
                Map.of(),
                null);
    }

    private RolloutState stateOf(String description) {
        return States.of(description, operator.now().minus(MIN_READY_TIME));
    }

    private void store(String name, String description) {
        store(name, stateOf(description));
    }

    private void store(String name, RolloutState state) {
        Site site = namespace.names(Site.class).contains(name)
                ? namespace.get(Site.class, name)
                : namespace.createSite(name, 1);
        namespace.annotate(name, "sites/rollout-state", States.toJson(site, state));
    }

    private void poll() {
        operator.awaitCaches();
        polls.clear();
        enqueued.clear();
        coordinator.poll();
    }
}
