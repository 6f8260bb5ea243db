package io.davit.test.lifecycle;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.plan.OperatorPlan;
import io.davit.test.ships.Ship;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class GuaranteeCheckerTest {

    @Operator(name = "crews")
    interface Crews {
        @Desired
        ConfigMap roster(Ship ship);
    }

    private final OperatorPlan plan = OperatorPlan.of(Crews.class);
    private final Journal journal = new Journal();
    private StoredObject resource;

    @BeforeEach
    void createResourceThatWaitsForItsTurn() throws IOException {
        resource = new StoredObject(new ObjectMapper().readTree("""
                {"kind": "Ship", "metadata": {"name": "a", "uid": "a", "generation": 1},
                 "status": {"conditions": [{"type": "UpdatePending", "status": "True", "message": "release"}]}}"""));
        journal.add(new Journal.Stored(null, resource));
    }

    @Test
    void requiresAWarningForAFailedCall() {
        call(Journal.Outcome.FAILED);

        assertThatThrownBy(this::checkWhenIdle).hasMessageEndingWith("there is no Event, although [roster] failed");
    }

    @Test
    void acceptsAFailureThatWasReported() {
        call(Journal.Outcome.FAILED);
        journal.add(new Journal.Reported("Warning", "Error", "roster: failed"));

        assertThatNoException().isThrownBy(this::checkWhenIdle);
    }

    @Test
    void requiresNoWarningForAFailureOfAnEarlyCall() {
        call(Journal.Outcome.FAILED_EARLY);

        assertThatNoException().isThrownBy(this::checkWhenIdle);
    }

    @Test
    void requiresNoWarningIfAWriteDuringACallMakesTheReconciliationStartAgain() {
        Journal.Call call = new Journal.Call(plan.step("roster"), 1, "", null);
        journal.add(call);
        journal.add(new Journal.Stored(resource, resource));
        journal.add(new Journal.CallEnded(call, Journal.Outcome.FAILED));

        assertThatNoException().isThrownBy(this::checkWhenIdle);
    }

    @Test
    void requiresAWarningAfterAWriteBetweenTwoCalls() {
        call(Journal.Outcome.RETURNED);
        journal.add(new Journal.Stored(resource, resource));
        call(Journal.Outcome.FAILED);

        assertThatThrownBy(this::checkWhenIdle).hasMessageEndingWith("there is no Event, although [roster] failed");
    }

    private void call(Journal.Outcome outcome) {
        Journal.Call call = new Journal.Call(plan.step("roster"), 1, "", null);
        journal.add(call);
        journal.add(new Journal.CallEnded(call, outcome));
    }

    private void checkWhenIdle() {
        journal.add(new Journal.Idle());
        GuaranteeChecker.check(journal, new Scenario(plan, List.of(), List.of(), List.of(), List.of(), List.of()));
    }
}
