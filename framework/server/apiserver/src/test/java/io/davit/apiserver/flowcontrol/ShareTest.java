package io.davit.apiserver.flowcontrol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ShareTest {

    @Test
    void seatsFollowTheShares() {
        assertThat(Share.of(level(40, 25, null), 600, 245)).isEqualTo(new Share(98, 73, 698));
        assertThat(Share.of(level(5, 0, 50), 600, 245)).isEqualTo(new Share(13, 13, 20));
        assertThat(Share.of(level(0, 0, 0), 600, 245)).isEqualTo(new Share(0, 0, 0));
    }

    @Test
    void whatOneDoesNotNeedAnotherMayHave() {
        List<Share> shares = List.of(new Share(50, 10, 100), new Share(50, 25, 100));

        assertThat(Share.divide(shares, new int[] {0, 90}, new double[] {0, 90}))
                .containsExactly(10, 90);
    }

    @Test
    void seatsComeBackWhenTheirOwnerNeedsThem() {
        List<Share> shares = List.of(new Share(50, 10, 100), new Share(50, 25, 100));

        assertThat(Share.divide(shares, new int[] {60, 90}, new double[] {60, 90}))
                .containsExactly(50, 50);
    }

    @Test
    void nobodyBorrowsMoreThanAllowed() {
        List<Share> shares = List.of(new Share(50, 10, 100), new Share(50, 25, 60));

        assertThat(Share.divide(shares, new int[] {0, 90}, new double[] {0, 90}))
                .containsExactly(40, 60);
    }

    private static LevelSpec level(int shares, int lendable, @Nullable Integer borrowing) {
        return new LevelSpec("x", "", false, shares, lendable, borrowing, 0, 0, 0);
    }
}
