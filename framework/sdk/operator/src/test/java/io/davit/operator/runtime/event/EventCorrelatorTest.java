package io.davit.operator.runtime.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;

class EventCorrelatorTest {

    @Test
    void forgetsOnlyTheDeletedObject() {
        EventCorrelator correlator = new EventCorrelator(InstantSource.fixed(Instant.EPOCH), "instance");
        assertThat(correlator.correlate("deleted", "failed")).isPresent();
        assertThat(correlator.correlate("deleted/Reconciled", "done")).isPresent();
        assertThat(correlator.correlate("other", "failed")).isPresent();

        correlator.forget("deleted");

        assertThat(correlator.correlate("deleted", "failed")).isPresent();
        assertThat(correlator.correlate("deleted/Reconciled", "done")).isPresent();
        assertThat(correlator.correlate("other", "failed")).as("a duplicate").isEmpty();
    }
}
