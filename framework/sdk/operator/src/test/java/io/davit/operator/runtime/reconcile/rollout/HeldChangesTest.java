package io.davit.operator.runtime.reconcile.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Desired;
import io.davit.operator.Observed;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.Item;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Edit;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Held;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Need;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** "Work on a resource while it waits" in {@code paced-rollouts.md}. The release has changed the object {@code held}. */
class HeldChangesTest {

    interface Caches {

        @Observed
        String topology(Item item);

        @Desired
        Deployment server(Item item);

        @Desired
        StatefulSet members(Item item, Optional<String> topology);

        @Desired
        Service service(Item item, Optional<String> topology);

        @Desired
        ConfigMap uncompared(Item item);
    }

    private static final OperatorPlan PLAN = OperatorPlan.of(Caches.class);
    private static final Step SERVER = PLAN.step("server");
    private static final String SECRET = "Secret/shop/tls";
    private static final Set<String> CAUSES = Set.of(RolloutState.RELEASE);
    private static final Fingerprint OF_RELEASE = new Fingerprint.Hash("release");
    private static final Fingerprint LATER = new Fingerprint.Hash("later");
    private static final Inputs BEFORE = inputs("nothing");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # method   | changed input | needs a turn | goes on
        server     | nothing       | false        | true
        server     | nothing       | true         | false
        server     | spec          | false        | false
        server     | Pod           | false        | false
        service    | Pod           | false        | true
        service    | spec          | false        | false
        uncompared | nothing       | false        | false
        """)
    void changeOfAnotherObjectGoesOnOnceItsInputsAreKnownToTouchNoHeldOne(
            String method, String changed, boolean needsTurn, boolean expected) {
        assertThat(after(changed, Need.NONE).admit(PLAN.step(method), "other", LATER, needsTurn))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # method   | changed input | need before        | need               | recorded
        server     | label         | NONE               | CHANGE             | true
        uncompared | nothing       | NONE               | NONE               | true
        service    | Pod           | NONE               | REPAIR_OR_FAILOVER | false
        members    | Pod           | NONE               | POSSIBLE_FAILOVER  | false
        members    | Secret        | NONE               | CHANGE             | true
        service    | ConfigMap     | NONE               | CHANGE             | true
        service    | Secret        | REPAIR_OR_FAILOVER | REPAIR_OR_FAILOVER | false
        """)
    void changeOfAHeldObjectWaitsAndAFailoverMakesThatUrgent(
            String method, String changed, Need before, Need expected, boolean recorded) {
        HeldChanges changes = after(changed, before);

        assertThat(changes.admit(PLAN.step(method), "held", LATER, false)).isFalse();
        assertThat(changes.isTouched()).isTrue();
        assertThat(changes.need()).isEqualTo(expected);
        assertThat(changes.conclude(CAUSES, Edit.NONE, true).objects())
                .containsEntry("held", recorded ? LATER : OF_RELEASE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # method   | compared | restarted | changed input | is a release
        server     | true     | true      | nothing       | true
        server     | false    | true      | nothing       | false
        server     | true     | false     | nothing       | false
        server     | true     | true      | Secret        | false
        members    | true     | true      | nothing       | false
        uncompared | true     | true      | nothing       | false
        """)
    void anotherWorkloadFromTheSameInputsRevealsARelease(
            String method, boolean compared, boolean restarted, String changed, boolean expected) {
        Held held = new Held(
                Set.of(SECRET),
                BEFORE,
                compared ? Set.of(method) : Set.of(),
                Map.of("held", OF_RELEASE),
                Edit.NONE,
                Need.NONE);
        HeldChanges changes = new HeldChanges(PLAN, held, () -> inputs(changed), restarted);

        changes.admit(PLAN.step(method), "held", LATER, false);

        assertThat(changes.revealsRelease()).isEqualTo(expected);
    }

    @Test
    void neitherTheSameChangeNorAGuessTouchesAHeldObject() {
        HeldChanges changes = after("spec", Need.NONE);

        assertThat(changes.admit(SERVER, "held", OF_RELEASE, false)).isFalse();
        assertThat(changes.admit(SERVER, "held", null, false)).isFalse();
        assertThat(changes.isTouched()).isFalse();
        assertThat(changes.holdsEdit(BEFORE)).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # changed input | touches the held object | cause           | other object is held
        spec            | true                    | release         | true
        spec            | false                   | release         | false
        Secret          | false                   | release         | false
        Secret          | false                   | Secret/shop/tls | true
        """)
    void changeIsHeldAsAWhole(String changed, boolean touches, String cause, boolean expected) {
        HeldChanges changes = after(changed, Need.NONE);
        changes.admit(SERVER, "other", LATER, false);
        changes.admit(SERVER, "guess", null, false);
        changes.admit(SERVER, "held", touches ? LATER : OF_RELEASE, false);

        assertThat(changes.conclude(Set.of(cause), Edit.NONE, true).objects().keySet())
                .isEqualTo(expected ? Set.of("held", "other") : Set.of("held"));
    }

    @ParameterizedTest
    @CsvSource({"spec, true", "label, false"})
    void editWaitsFromTheMomentItTouchesAHeldObject(String changed, boolean expected) {
        HeldChanges changes = after(changed, Need.NONE);
        changes.admit(SERVER, "held", LATER, false);
        HeldChanges next =
                new HeldChanges(PLAN, changes.conclude(CAUSES, Edit.NEW, true), () -> inputs(changed), false);

        assertThat(changes.holdsEdit(BEFORE)).isEqualTo(expected);
        assertThat(next.holdsEdit(BEFORE)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"POSSIBLE_FAILOVER, true, NONE", "POSSIBLE_FAILOVER, false, POSSIBLE_FAILOVER", "CHANGE, true, CHANGE"})
    void failoverEndsIfAllMethodsShowThatTheSystemHasFailedBack(Need before, boolean exhaustive, Need expected) {
        assertThat(after("nothing", before)
                        .conclude(CAUSES, Edit.NONE, exhaustive)
                        .need())
                .isEqualTo(expected);
    }

    @Test
    void objectIsHeldAsItsMethodHasReturnedItUntilItIsUnchanged() {
        HeldChanges changes = after("nothing", Need.NONE);
        Step uncompared = PLAN.step("uncompared");

        assertThat(changes.isHeldAs(SERVER, "held", LATER)).isFalse();
        assertThat(changes.isHeldAs(uncompared, "held", OF_RELEASE)).isFalse();
        changes.onCompared(uncompared);
        assertThat(changes.isHeldAs(uncompared, "held", OF_RELEASE)).isTrue();
        changes.onUnchanged("held");
        assertThat(changes.isHeld("held")).isFalse();
    }

    @Test
    void anyObjectMayBeHeldUntilItsMethodHasReturned() {
        HeldChanges changes = after("nothing", Need.NONE);

        assertThat(changes.mayHold(SERVER, "held")).isTrue();
        assertThat(changes.mayHold(SERVER, "other")).isFalse();
        assertThat(changes.mayHold(PLAN.step("uncompared"), "other")).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"true, true", "false, false"})
    void changeAfterARestartIsHeldIfTheRestartHasChangedAHeldObjectToo(boolean touches, boolean held) {
        HeldChanges changes = after("process", Need.NONE);

        assertThat(changes.admit(SERVER, "other", LATER, false)).isFalse();
        changes.admit(SERVER, "held", touches ? LATER : OF_RELEASE, false);

        assertThat(changes.conclude(CAUSES, Edit.NONE, true).objects().containsKey("other"))
                .isEqualTo(held);
    }

    private static HeldChanges after(String changedInput, Need need) {
        Set<String> compared = Set.of("server", "members", "service");
        Held held = new Held(CAUSES, BEFORE, compared, Map.of("held", OF_RELEASE), Edit.NONE, need);
        return new HeldChanges(PLAN, held, () -> inputs(changedInput), changedInput.equals("process"));
    }

    private static Inputs inputs(String changed) {
        UnaryOperator<String> digest = input -> input.equals(changed) ? "new" : "old";
        return new Inputs(
                "2",
                changed.equals("spec") ? 2 : 1,
                digest.apply("spec"),
                digest.apply("label"),
                Map.of(
                        SECRET,
                        digest.apply("Secret"),
                        "ConfigMap/shop/a",
                        digest.apply("ConfigMap"),
                        "Pod/shop/a",
                        digest.apply("Pod")));
    }
}
