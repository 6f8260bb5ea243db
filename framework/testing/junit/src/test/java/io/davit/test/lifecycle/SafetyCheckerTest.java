package io.davit.test.lifecycle;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.BeforeDisruption;
import io.davit.operator.Derived;
import io.davit.operator.Desired;
import io.davit.operator.Disruption;
import io.davit.operator.Operator;
import io.davit.operator.Outcome;
import io.davit.operator.Ready;
import io.davit.operator.Task;
import io.davit.operator.plan.OperatorPlan;
import io.davit.test.ending.Ending;
import io.davit.test.ships.Ship;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A correct runtime never breaks a promise, so only written journals show that the checks can fail. */
class SafetyCheckerTest {

    private static final int TWO_MEMBERS = 0;
    private static final int ONE_MEMBER = 1;
    private static final ObjectMapper MAPPER = new ObjectMapper();

    @Operator(name = "crews")
    interface Crews {
        @Desired
        List<Pod> members(Ship ship);

        @BeforeDisruption("members")
        void release(Ship ship, Pod pod, Disruption disruption);

        @Task
        void drill(Ship ship);

        @Desired("roll")
        ConfigMap roll(Ship ship, @Ready List<Pod> members);

        @Desired("notice")
        ConfigMap notice(Ship ship, Outcome<ConfigMap> roll);

        @Desired(value = "charter", recreate = true)
        ConfigMap charter(Ship ship, Outcome<ConfigMap> roll);

        @Task
        void announce(Ship ship, ConfigMap notice);

        @Task
        void sign(Ship ship, ConfigMap charter);

        @Derived
        Optional<String> captain(Ship ship, @Ready List<Pod> members);

        @Task
        void salute(Ship ship, Optional<String> captain);
    }

    private final OperatorPlan plan = OperatorPlan.of(Crews.class);
    private final Journal journal = new Journal();

    @BeforeEach
    void install() {
        journal.add(new Journal.Editing(TWO_MEMBERS, false));
        for (StoredObject object : List.of(pod(0), pod(1), claim(0), claim(1))) {
            journal.add(new Journal.Stored(null, object));
        }
    }

    @Test
    void permitsOneMemberToBeDownAtATime() {
        delete(pod(0));
        journal.add(new Journal.Stored(null, pod(0)));
        delete(pod(1));
        assertThatNoException().isThrownBy(this::check);

        delete(pod(0));
        assertThatThrownBy(this::check).hasMessageEndingWith("Pod a-0 was disrupted while Pod a-1 was down");
    }

    @Test
    void blamesTheOperatorOnlyForFailuresThatItCanKnow() {
        journal.add(new Journal.Deleting(pod(0).uid()));
        delete(pod(0));
        delete(pod(1));
        assertThatNoException().isThrownBy(this::check);

        journal.add(new Journal.Stored(null, pod(1)));
        journal.add(new Journal.Idle());
        delete(pod(1));
        assertThatThrownBy(this::check).hasMessageEndingWith("Pod a-1 was disrupted while Pod a-0 was down");
    }

    @Test
    void doesNotCountAPodThatIsCreatedAgainForARemovedMember() {
        removeAndCreateAgain(unready(pod(1)));
        delete(pod(0));

        assertThatNoException().isThrownBy(this::check);
    }

    @Test
    void permitsTheDeletionOfARemovedMembersNewPodWhileAMemberIsDown() {
        StoredObject leftover = removeAndCreateAgain(pod(1));
        journal.add(new Journal.Stored(pod(0), unready(pod(0))));
        journal.add(new Journal.Idle());
        delete(leftover);

        assertThatNoException().isThrownBy(this::check);
    }

    @Test
    void permitsTheDeletionOfTheNewPodOfAMemberThatWasReplacedWhileMissing() {
        journal.add(new Journal.ReplacementRequested("Pod a-1"));
        journal.add(new Journal.Stored(pod(0), unready(pod(0))));
        journal.add(new Journal.Deleting(pod(1).uid()));
        delete(pod(1));
        permitRemoval();
        delete(createAgain(pod(1)));

        assertThatNoException().isThrownBy(this::check);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void permitsARemovalDuringATaskOnlyIfTheMemberMayHaveSeemedDown(boolean seenReady) {
        journal.add(new Journal.ReplacementRequested("Pod a-1"));
        journal.add(new Journal.Call(plan.step("drill"), 1, "", null));
        journal.add(new Journal.Stored(pod(1), unready(pod(1))));
        journal.add(new Journal.Stored(unready(pod(1)), pod(1)));
        if (seenReady) {
            journal.add(new Journal.Idle());
        }
        permitRemoval();
        delete(pod(1));

        if (seenReady) {
            assertThatThrownBy(this::check).hasMessageEndingWith("Pod a-1 was disrupted during the task drill");
        } else {
            assertThatNoException().isThrownBy(this::check);
        }
    }

    @Test
    void letsARemovalThatHasBegunOutlastARevert() {
        scaleDownAndRevert(Journal.Outcome.FAILED);
        delete(claim(1));

        assertThatNoException().isThrownBy(this::check);
    }

    @Test
    void protectsTheVolumeOfARemovalThatWasOnlyDeferred() {
        scaleDownAndRevert(Journal.Outcome.WAITING);
        delete(claim(1));

        assertThatThrownBy(this::check).hasMessageEndingWith("data-1 was deleted, although the spec asks for it");
    }

    @ParameterizedTest
    @ValueSource(strings = {"drill", "announce"})
    void countsATaskThatPollsAsUnderWay(String task) {
        call(new Journal.Call(plan.step(task), 1, "", null), Journal.Outcome.WAITING);
        delete(pod(0));

        assertThatThrownBy(this::check).hasMessageEndingWith("Pod a-0 was disrupted during the task " + task);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sign", "salute"})
    void permitsARestartWithoutWhichAPollingTaskHasNoInput(String task) {
        call(new Journal.Call(plan.step(task), 1, "", null), Journal.Outcome.WAITING);
        delete(pod(0));

        assertThatNoException().isThrownBy(this::check);
    }

    @Test
    void rejectsReadinessBeforeAScaleDownHasEnded() {
        journal.add(new Journal.Editing(ONE_MEMBER, false));
        StoredObject ready = object("Ship", "a", "{}");
        StoredObject created = unready(ready);
        journal.add(new Journal.Stored(null, created));
        journal.add(new Journal.Stored(created, ready));

        assertThatThrownBy(this::check).hasMessageEndingWith("the resource became ready before Pod a-1 was removed");
    }

    @Test
    void rejectsABadRevisionForAMemberThatHasFailedAfterTheEdit() {
        breakOneMemberByEditAndLoseTheOther();
        delete(unready(pod(0)));

        assertThatThrownBy(this::check)
                .hasMessageEndingWith("Pod a-0 was deleted while Pod a-1 was not ready with [broken]");
    }

    @Test
    void permitsAChangeForAllMembersIfTheyWereDownBeforeIt() {
        breakOneMemberByEditAndLoseTheOther();
        journal.add(new Journal.ReleaseInstalled("2", false));
        delete(brokenPod());
        journal.add(new Journal.Stored(null, brokenPod()));
        delete(unready(pod(0)));

        assertThatNoException().isThrownBy(this::check);
    }

    private void breakOneMemberByEditAndLoseTheOther() {
        journal.add(new Journal.Stored(null, object("Ship", "a", "{}")));
        journal.add(new Journal.Editing(TWO_MEMBERS, true));
        delete(pod(1));
        journal.add(new Journal.Stored(null, brokenPod()));
        journal.add(new Journal.Stored(pod(0), unready(pod(0))));
    }

    private StoredObject removeAndCreateAgain(StoredObject pod) {
        journal.add(new Journal.Editing(ONE_MEMBER, false));
        permitRemoval();
        delete(pod(1));
        StoredObject leftover = createAgain(pod);
        journal.add(new Journal.Idle());
        return leftover;
    }

    private void permitRemoval() {
        call(
                new Journal.Call(plan.step("release"), 1, "Pod a-1", new Disruption(true, false)),
                Journal.Outcome.RETURNED);
    }

    private StoredObject createAgain(StoredObject pod) {
        ObjectNode json = pod.json().deepCopy();
        json.withObjectProperty("metadata").put("uid", "another");
        StoredObject leftover = new StoredObject(json);
        journal.add(new Journal.Stored(null, leftover));
        return leftover;
    }

    private void scaleDownAndRevert(Journal.Outcome guard) {
        journal.add(new Journal.Editing(ONE_MEMBER, false));
        call(new Journal.Call(plan.step("release"), 1, "Pod a-1", new Disruption(true, false)), guard);
        journal.add(new Journal.Editing(TWO_MEMBERS, false));
        journal.add(new Journal.CaughtUp());
    }

    private void call(Journal.Call call, Journal.Outcome outcome) {
        journal.add(call);
        journal.add(new Journal.CallEnded(call, outcome));
    }

    private void delete(StoredObject object) {
        journal.add(new Journal.Stored(object, null));
    }

    private void check() {
        Scenario scenario = new Scenario(plan, List.of(), List.of(), List.of(), List.of(), List.of());
        SafetyChecker.check(
                journal,
                scenario,
                spec -> new FreshInstallation(
                        IntStream.range(0, spec == TWO_MEMBERS ? 2 : 1)
                                .boxed()
                                .flatMap(ordinal -> Stream.of(
                                        pod(ordinal).id(), claim(ordinal).id()))
                                .collect(Collectors.toSet()),
                        Set.of(pod(0).images()),
                        Set.of(),
                        new Ending(List.of()),
                        new Ending(List.of())));
    }

    private static StoredObject pod(int ordinal) {
        return object(
                "Pod",
                "a-" + ordinal,
                "{\"volumes\": [{\"persistentVolumeClaim\": {\"claimName\": \"data-" + ordinal + "\"}}]}");
    }

    private static StoredObject brokenPod() {
        return unready(object("Pod", "a-1", "{\"containers\": [{\"image\": \"broken\"}]}"));
    }

    private static StoredObject unready(StoredObject object) {
        return new StoredObject(object.json().<ObjectNode>deepCopy().without("status"));
    }

    private static StoredObject claim(int ordinal) {
        return object("PersistentVolumeClaim", "data-" + ordinal, "{}");
    }

    /** Returns a dependent that is ready. */
    private static StoredObject object(String kind, String name, String spec) {
        try {
            return new StoredObject(MAPPER.readTree("""
                    {"kind": "%1$s", "metadata": {"name": "%2$s", "uid": "%2$s", "labels": {"crews/part": ""}}, "spec": %3$s,
                     "status": {"conditions": [{"type": "Ready", "status": "True"}]}}""".formatted(kind, name, spec)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
