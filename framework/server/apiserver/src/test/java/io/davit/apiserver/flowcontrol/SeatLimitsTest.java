package io.davit.apiserver.flowcontrol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SeatLimitsTest {

    @Test
    void seatsAreProportionalToShares() {
        assertThat(SeatLimits.of(priorityLevelSpec(40, 25, null), 600, 245)).isEqualTo(new SeatLimits(98, 73, 698));
        assertThat(SeatLimits.of(priorityLevelSpec(5, 0, 50), 600, 245)).isEqualTo(new SeatLimits(13, 13, 20));
        assertThat(SeatLimits.of(priorityLevelSpec(0, 0, 0), 600, 245)).isEqualTo(new SeatLimits(0, 0, 0));
    }

    @Test
    void lendsUnusedSeats() {
        List<SeatLimits> shares = List.of(new SeatLimits(50, 10, 100), new SeatLimits(50, 25, 100));

        assertThat(SeatLimits.allocate(shares, new int[] {0, 90}, new double[] {0, 90}))
                .containsExactly(10, 90);
    }

    @Test
    void reclaimsLentSeatsOnDemand() {
        List<SeatLimits> shares = List.of(new SeatLimits(50, 10, 100), new SeatLimits(50, 25, 100));

        assertThat(SeatLimits.allocate(shares, new int[] {60, 90}, new double[] {60, 90}))
                .containsExactly(50, 50);
    }

    @Test
    void enforcesTheBorrowingLimit() {
        List<SeatLimits> shares = List.of(new SeatLimits(50, 10, 100), new SeatLimits(50, 25, 60));

        assertThat(SeatLimits.allocate(shares, new int[] {0, 90}, new double[] {0, 90}))
                .containsExactly(40, 60);
    }

    private static PriorityLevelSpec priorityLevelSpec(int shares, int lendable, @Nullable Integer borrowing) {
        return new PriorityLevelSpec("x", "", false, shares, lendable, borrowing, 0, 0, 0);
    }
}
