package io.davit.test.lifecycle;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.plan.OperatorPlan;
import io.davit.test.fault.Fault;
import io.davit.test.ships.Ship;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RolloutCheckerTest {

    @Operator(name = "ships")
    interface WithConditions {
        @Desired
        Deployment server(Ship ship);
    }

    @Operator(name = "ships", standardConditions = false)
    interface WithoutConditions {
        @Desired
        Deployment server(Ship ship);
    }

    @Operator(name = "ships")
    interface WithService {
        @Desired
        Deployment server(Ship ship);

        @Desired("route")
        Service route(Ship ship);
    }

    private static final String SECRET = Scenario.SERIAL_ANNOTATION + ": %s";

    private final Journal journal = new Journal();

    @Test
    void rejectsABadReleaseForASecondUnreadyResource() {
        giveABadReleaseToTwoResourcesThatDoNotSayTheyAreReady();

        assertThatThrownBy(() -> check(WithConditions.class))
                .hasMessageContaining(Violation.Promise.SPARES_UNREADY.sentence)
                .hasMessageEndingWith("fleet/b got RELEASE \"bad\" in Deployment b");
    }

    @Test
    void doesNotCountResourcesAsUnreadyIfTheirOperatorWritesNoConditions() {
        giveABadReleaseToTwoResourcesThatDoNotSayTheyAreReady();

        assertThatNoException().isThrownBy(() -> check(WithoutConditions.class));
    }

    @Test
    void rejectsAReleaseDuringAHalt() {
        updateSecondResourceAfterAHalt("");

        assertThatThrownBy(() -> check(WithoutConditions.class)).hasMessageEndingWith("during a halt");
    }

    @Test
    void skipEndsAHaltBeforeTheStatusShowsIt() {
        updateSecondResourceAfterAHalt("davit.io/rollout: skip");

        assertThatNoException().isThrownBy(() -> check(WithoutConditions.class));
    }

    @Test
    void resourceThatIsRestoredWithoutAnyWorkloadIsNew() {
        storeResource("a", "");
        storeWorkload("a", "good");
        journal.add(new Journal.ReleaseInstalled("bad", true));
        journal.add(new Journal.Stored(workload("a", ""), null));
        storeResource("a", "");
        storeWorkload("a", "bad");

        assertThatNoException().isThrownBy(() -> check(WithConditions.class));
    }

    @Test
    void rejectsASharedSecretBeforeATurn() {
        renewTheSecretAfterBothResourcesHaveUsedIt(SECRET.formatted("old"));

        assertThatThrownBy(() -> check(WithConditions.class)).hasMessageEndingWith("before its turn");
    }

    @Test
    void secretIsNoLongerSharedOnceAnEditHasDroppedAReference() {
        renewTheSecretAfterBothResourcesHaveUsedIt("");

        assertThatNoException().isThrownBy(() -> check(WithConditions.class));
    }

    @Test
    void rejectsAReadyResourceWhoseServiceHasNotFollowedAFailover() {
        failOverWhileWaiting();
        journal.add(new Journal.Idle());

        assertThatThrownBy(() -> check(WithService.class)).hasMessageEndingWith("has not followed a failover");
    }

    @Test
    void failoverIsJudgedAfterTheRetryOfAConflict() {
        Journal.Routed call = failOverWhileWaiting();
        journal.add(new Journal.Performed(new Action.Inject(Fault.CONFLICT)));
        journal.add(new Journal.Idle());
        assertThatNoException().isThrownBy(() -> check(WithService.class));

        journal.add(call);
        journal.add(new Journal.Idle());
        assertThatThrownBy(() -> check(WithService.class)).hasMessageEndingWith("has not followed a failover");
    }

    private Journal.Routed failOverWhileWaiting() {
        journal.add(new Journal.ReleaseInstalled("good", false));
        storeResource("a", "{type: Ready, status: 'True'}, {type: UpdatePending, status: 'True'}");
        journal.add(new Journal.Stored(null, parse("""
                kind: Service
                metadata:
                  name: a
                  namespace: fleet
                  labels: {ships/part: route}
                  ownerReferences: [{kind: Ship, name: a, controller: true}]
                spec: {selector: {member: '0'}}
                """)));
        Journal.Routed call =
                new Journal.Routed(OperatorPlan.of(WithService.class).step("route"), Map.of("member", "1"));
        journal.add(call);
        return call;
    }

    /** @param annotations those of the other resource's workload at the time of the renewal */
    private void renewTheSecretAfterBothResourcesHaveUsedIt(String annotations) {
        for (String name : List.of("a", "b")) {
            storeResource(name, "{type: Ready, status: 'True'}");
            storeAnnotatedWorkload(name, SECRET.formatted("old"));
        }
        storeAnnotatedWorkload("a", annotations);
        journal.add(new Journal.SecretRenewed());
        storeAnnotatedWorkload("b", SECRET.formatted("new"));
    }

    /** @param annotations those that the failed resource has for a moment */
    private void updateSecondResourceAfterAHalt(String annotations) {
        String halted = "{type: UpdatePending, status: '%s', reason: RolloutHalted}";
        for (String name : List.of("a", "b")) {
            storeResource(name, "");
            storeWorkload(name, "good");
        }
        journal.add(new Journal.ReleaseInstalled("bad", true));
        storeWorkload("a", "bad");
        storeResource("b", halted.formatted("True"));
        storeResource("a", annotations, halted.formatted("False"));
        storeResource("a", halted.formatted("False"));
        journal.add(new Journal.Idle());
        storeWorkload("b", "bad");
    }

    private void giveABadReleaseToTwoResourcesThatDoNotSayTheyAreReady() {
        List<String> names = List.of("a", "b");
        for (String name : names) {
            storeResource(name, "");
            storeWorkload(name, "good");
        }
        journal.add(new Journal.ReleaseInstalled("bad", true));
        for (String name : names) {
            storeResource(name, "{type: UpdatePending, status: 'True'}");
            storeWorkload(name, "bad");
        }
    }

    private void storeResource(String name, String conditions) {
        storeResource(name, "", conditions);
    }

    private void storeResource(String name, String annotations, String conditions) {
        journal.add(new Journal.Stored(null, parse("""
                kind: Ship
                metadata: {name: %s, namespace: fleet, annotations: {%s}}
                status: {conditions: [%s]}
                """.formatted(name, annotations, conditions))));
    }

    private void storeWorkload(String name, String release) {
        storeAnnotatedWorkload(name, Scenario.RELEASE_ANNOTATION + ": " + release);
    }

    private void storeAnnotatedWorkload(String name, String annotations) {
        journal.add(new Journal.Stored(null, workload(name, annotations)));
    }

    private static StoredObject workload(String name, String annotations) {
        return parse("""
                kind: Deployment
                metadata:
                  name: %1$s
                  namespace: fleet
                  annotations: {%2$s}
                  ownerReferences: [{kind: Ship, name: %1$s, controller: true}]
                spec: {template: {spec: {}}}
                """.formatted(name, annotations));
    }

    private static StoredObject parse(String yaml) {
        return new StoredObject(Serialization.unmarshal(yaml, JsonNode.class));
    }

    private void check(Class<?> operator) {
        RolloutChecker.check(
                journal,
                new Scenario(
                        OperatorPlan.of(operator),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        () -> Scenario.Rollouts.NAMED,
                        ManagedSystems.NONE,
                        false));
    }
}
