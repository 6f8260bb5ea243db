package io.davit.operator.runtime.leaderelection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class LeaderCallGuardTest {

    @Test
    void startsNoCallWithoutLeadership() {
        AtomicBoolean called = new AtomicBoolean();

        assertThatThrownBy(() -> new LeaderCallGuard(() -> false).callAsLeader(() -> called.getAndSet(true)))
                .isInstanceOf(NotLeadingException.class);
        assertThat(called).isFalse();
    }

    @Test
    void interruptsARunningCallAndDiscardsItsResult() {
        LeaderCallGuard guard = new LeaderCallGuard(() -> true);
        AtomicBoolean interrupted = new AtomicBoolean();

        assertThatThrownBy(() -> guard.callAsLeader(() -> {
                    guard.interruptAll();
                    return interrupted.getAndSet(Thread.currentThread().isInterrupted());
                }))
                .isInstanceOf(NotLeadingException.class);

        assertThat(interrupted).isTrue();
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
    }
}
