package io.davit.test.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PlannedFaultTest {

    static Write write(String verb, String name) {
        return new Write(verb, "", "v1", "Secret", Write.HOME, name);
    }

    @Test
    void combinesEachFaultWithEachWrite() {
        List<Write> writes = List.of(write("apply", "login"), write("apply", "login"));
        assertThat(PlannedFault.all(writes, writes))
                .hasSize(2 * 7)
                .extracting(PlannedFault::toString)
                .contains(
                        "the operator dies after 'apply Secret login'",
                        "the operator dies after the 2nd 'apply Secret login'",
                        "the response to 'apply Secret login' is lost");
    }

    @Test
    void omitsRandomObjectNamesFromFaultDescriptions() {
        assertThat(PlannedFault.all(List.of(write("create", "a"), write("create", "b")), List.of(write("create", "c"))))
                .extracting(PlannedFault::toString)
                .contains(
                        "the operator dies before 'create Secret'", "the operator dies before the 2nd 'create Secret'");
    }

    @Test
    void injectsFaultOnlyAtNthMatchingWrite() {
        FaultPlan plan = new FaultPlan(new PlannedFault(Fault.CONFLICT, write("apply", "login"), 2));
        assertThat(plan.onWrite(write("apply", "login"))).isNull();
        assertThat(plan.onWrite(write("apply", "key"))).isNull();
        assertThat(plan.isDone()).isFalse();
        assertThat(plan.onWrite(write("apply", "login"))).isEqualTo(Fault.CONFLICT);
        assertThat(plan.onWrite(write("apply", "login"))).isNull();
        assertThat(plan.isDone()).isTrue();
        assertThat(plan.writes()).hasSize(4);
    }
}
