package io.davit.storage.etcd;

import static io.davit.storage.etcd.Linearizability.ABSENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.storage.etcd.Linearizability.Action.Conflict;
import io.davit.storage.etcd.Linearizability.Action.ConflictWithValue;
import io.davit.storage.etcd.Linearizability.Action.Read;
import io.davit.storage.etcd.Linearizability.Action.Write;
import io.davit.storage.etcd.Linearizability.Step;
import java.util.List;
import org.junit.jupiter.api.Test;

class LinearizabilityTest {

    @Test
    void linearizesOverlappingOperations() {
        assertThat(Linearizability.isLinearizable(List.of(
                        new Step(0, 10, new Write(ABSENT, "a")),
                        new Step(1, 9, new Read(ABSENT)),
                        new Step(2, 8, new Write("a", "b")),
                        new Step(3, 7, new ConflictWithValue("a", "b")),
                        new Step(11, 12, new Read("b")))))
                .isTrue();
    }

    @Test
    void detectsAStaleRead() {
        assertThat(Linearizability.isLinearizable(List.of(
                        new Step(0, 1, new Write(ABSENT, "a")),
                        new Step(2, 3, new Write("a", "b")),
                        new Step(4, 5, new Read("a")))))
                .isFalse();
    }

    @Test
    void detectsASpuriousConflict() {
        Step written = new Step(0, 1, new Write(ABSENT, "a"));
        assertThat(Linearizability.isLinearizable(List.of(written, new Step(2, 3, new Conflict("b")))))
                .isTrue();
        assertThat(Linearizability.isLinearizable(List.of(written, new Step(2, 3, new Conflict("a")))))
                .isFalse();
    }

    @Test
    void detectsALostWrite() {
        assertThat(Linearizability.isLinearizable(
                        List.of(new Step(0, 1, new Write(ABSENT, "a")), new Step(2, 3, new Write(ABSENT, "b")))))
                .isFalse();
    }

    @Test
    void aWriteWithoutAResponseMayOrMayNotApply() {
        Step unanswered = new Step(0, Long.MAX_VALUE, new Write(ABSENT, "a"));
        assertThat(Linearizability.isLinearizable(List.of(unanswered, new Step(5, 6, new Read("a")))))
                .isTrue();
        assertThat(Linearizability.isLinearizable(List.of(unanswered, new Step(5, 6, new Read(ABSENT)))))
                .isTrue();
        assertThat(Linearizability.isLinearizable(
                        List.of(unanswered, new Step(5, 6, new Read("a")), new Step(7, 8, new Read(ABSENT)))))
                .isFalse();
    }
}
