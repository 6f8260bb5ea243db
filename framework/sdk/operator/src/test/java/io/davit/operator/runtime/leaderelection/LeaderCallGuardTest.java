package io.davit.operator.runtime.leaderelection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class LeaderCallGuardTest {

    @Test
    void startsNoCallWithoutLeadership() {
        AtomicBoolean called = new AtomicBoolean();

        assertThatThrownBy(() -> new LeaderCallGuard(() -> false).call(() -> called.getAndSet(true)))
                .isInstanceOf(NotLeadingException.class);
        assertThat(called).isFalse();
    }

    @Test
    void interruptsARunningCallAndDiscardsItsResult() {
        LeaderCallGuard calls = new LeaderCallGuard(() -> true);
        AtomicBoolean interrupted = new AtomicBoolean();

        assertThatThrownBy(() -> calls.call(() -> {
                    calls.interruptAll();
                    return interrupted.getAndSet(Thread.currentThread().isInterrupted());
                }))
                .isInstanceOf(NotLeadingException.class);

        assertThat(interrupted).isTrue();
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
    }
}
