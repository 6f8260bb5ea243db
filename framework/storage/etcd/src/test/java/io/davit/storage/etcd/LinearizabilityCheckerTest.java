package io.davit.storage.etcd;

import static io.davit.storage.etcd.LinearizabilityChecker.ABSENT_VALUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.storage.etcd.LinearizabilityChecker.Action.Conflict;
import io.davit.storage.etcd.LinearizabilityChecker.Action.ConflictWithValue;
import io.davit.storage.etcd.LinearizabilityChecker.Action.Read;
import io.davit.storage.etcd.LinearizabilityChecker.Action.Write;
import io.davit.storage.etcd.LinearizabilityChecker.Step;
import java.util.List;
import org.junit.jupiter.api.Test;

class LinearizabilityCheckerTest {

    @Test
    void linearizesOverlappingOperations() {
        assertThat(LinearizabilityChecker.isLinearizable(List.of(
                        new Step(0, 10, new Write(ABSENT_VALUE, "a")),
                        new Step(1, 9, new Read(ABSENT_VALUE)),
                        new Step(2, 8, new Write("a", "b")),
                        new Step(3, 7, new ConflictWithValue("a", "b")),
                        new Step(11, 12, new Read("b")))))
                .isTrue();
    }

    @Test
    void detectsAStaleRead() {
        assertThat(LinearizabilityChecker.isLinearizable(List.of(
                        new Step(0, 1, new Write(ABSENT_VALUE, "a")),
                        new Step(2, 3, new Write("a", "b")),
                        new Step(4, 5, new Read("a")))))
                .isFalse();
    }

    @Test
    void detectsASpuriousConflict() {
        Step written = new Step(0, 1, new Write(ABSENT_VALUE, "a"));
        assertThat(LinearizabilityChecker.isLinearizable(List.of(written, new Step(2, 3, new Conflict("b")))))
                .isTrue();
        assertThat(LinearizabilityChecker.isLinearizable(List.of(written, new Step(2, 3, new Conflict("a")))))
                .isFalse();
    }

    @Test
    void detectsALostWrite() {
        assertThat(LinearizabilityChecker.isLinearizable(List.of(
                        new Step(0, 1, new Write(ABSENT_VALUE, "a")), new Step(2, 3, new Write(ABSENT_VALUE, "b")))))
                .isFalse();
    }

    @Test
    void acceptsEitherOutcomeForWriteWithoutResponse() {
        Step pendingWrite = new Step(0, Long.MAX_VALUE, new Write(ABSENT_VALUE, "a"));
        assertThat(LinearizabilityChecker.isLinearizable(List.of(pendingWrite, new Step(5, 6, new Read("a")))))
                .isTrue();
        assertThat(LinearizabilityChecker.isLinearizable(List.of(pendingWrite, new Step(5, 6, new Read(ABSENT_VALUE)))))
                .isTrue();
        assertThat(LinearizabilityChecker.isLinearizable(
                        List.of(pendingWrite, new Step(5, 6, new Read("a")), new Step(7, 8, new Read(ABSENT_VALUE)))))
                .isFalse();
    }
}
