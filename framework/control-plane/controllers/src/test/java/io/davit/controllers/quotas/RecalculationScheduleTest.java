package io.davit.controllers.quotas;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.ResourceQuotaBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RecalculationScheduleTest {

    private static final Instant LATER = Instant.EPOCH.plusSeconds(60);

    private final RecalculationSchedule schedule = new RecalculationSchedule(Instant.EPOCH);

    @BeforeEach
    void recalculatesAtOnceAfterAStart() {
        assertThat(schedule.tryStart(quota("1", "5"), Instant.EPOCH)).isZero();
        schedule.onFinished(Duration.ZERO, Instant.EPOCH);
    }

    @Test
    void waitsUntilTheObjectOfAReservationIsStored() {
        assertThat(schedule.tryStart(quota("2", "5"), LATER)).isEqualTo(Duration.ofSeconds(2));
        assertThat(schedule.tryStart(quota("2", "5"), LATER.plusSeconds(2))).isZero();
    }

    @Test
    void doesNotWaitAfterADeletionOrForNewLimits() {
        schedule.onUsageReleased();
        assertThat(schedule.tryStart(quota("2", "5"), LATER)).isNegative();
        assertThat(schedule.tryStart(quota("3", "9"), LATER)).isNegative();
    }

    @Test
    void limitsTheShareOfTheTimeThatRecalculationsTake() {
        schedule.onFinished(Duration.ofSeconds(1), LATER);
        schedule.onUsageReleased();

        assertThat(schedule.tryStart(quota("2", "5"), LATER)).isEqualTo(Duration.ofSeconds(10));
    }

    private static List<ResourceQuota> quota(String resourceVersion, String limit) {
        return List.of(new ResourceQuotaBuilder()
                .withNewMetadata()
                .withResourceVersion(resourceVersion)
                .endMetadata()
                .withNewSpec()
                .addToHard("pods", new Quantity(limit))
                .endSpec()
                .withNewStatus()
                .addToHard("pods", new Quantity("5"))
                .endStatus()
                .build());
    }
}
