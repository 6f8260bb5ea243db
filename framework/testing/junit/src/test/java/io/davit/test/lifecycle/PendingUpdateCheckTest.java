package io.davit.test.lifecycle;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.plan.OperatorPlan;
import io.davit.test.ships.Ship;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PendingUpdateCheckTest {

    private static final ObjectMapper MAPPER = new ObjectMapper();

    @Operator(name = "crews")
    interface Crews {
        @Desired
        List<Deployment> members(Ship ship);
    }

    private final OperatorPlan plan = OperatorPlan.of(Crews.class);
    private final NamespaceState state = new NamespaceState(plan);
    private final PendingUpdateCheck check = new PendingUpdateCheck(plan, state);

    @Test
    void permitsTheEndOfARemovalThatHasBegunBeforeTheRelease() throws IOException {
        deleteWhileWaiting("a-1", Set.of("Deployment a-1"));

        assertThatNoException().isThrownBy(check::run);
    }

    @Test
    void protectsTheOtherMembers() throws IOException {
        deleteWhileWaiting("a-0", Set.of("Deployment a-1"));

        assertThatThrownBy(check::run).hasMessageEndingWith("Deployment a-0 was pruned");
    }

    @Test
    void protectsAWaitingResourceThatIsSkipped() throws IOException {
        deleteWhileWaiting("a-0", Set.of());
        check.onSteering();

        assertThatThrownBy(check::run).hasMessageEndingWith("Deployment a-0 was pruned");
    }

    private void deleteWhileWaiting(String name, Set<String> removalsBegun) throws IOException {
        StoredObject member = new StoredObject(MAPPER.readTree("""
                {"kind": "Deployment", "metadata": {"name": "%1$s", "uid": "%1$s", "labels": {"crews/part": ""}}}""".formatted(name)));
        StoredObject waiting = new StoredObject(MAPPER.readTree("""
                {"kind": "Ship", "metadata": {"name": "a", "uid": "a"},
                 "status": {"conditions": [{"type": "UpdatePending", "status": "True", "message": "release"}]}}"""));
        state.apply(new Journal.Stored(null, member));
        check.begin(removalsBegun);
        check.onResourceWrite(new Journal.Stored(waiting, waiting));
        state.apply(new Journal.Stored(member, null));
    }
}
