package io.davit.apiserver.flowcontrol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ShuffleShardingTest {

    @Test
    void dealsDistinctQueuesDeterministically() {
        Set<Integer> seen = new HashSet<>();
        for (int i = 0; i < 1000; i++) {
            int[] hand = ShuffleSharding.dealHand("schema", "user-" + i, 16, 4);
            assertThat(Arrays.stream(hand).distinct().filter(each -> each >= 0 && each < 16))
                    .hasSize(4);
            assertThat(ShuffleSharding.dealHand("schema", "user-" + i, 16, 4)).containsExactly(hand);
            Arrays.stream(hand).forEach(seen::add);
        }
        assertThat(seen).hasSize(16);
    }

    @Test
    void dealsAllQueuesWhenHandSizeEqualsQueueCount() {
        assertThat(ShuffleSharding.dealHand("schema", "user", 3, 3)).containsExactlyInAnyOrder(0, 1, 2);
    }
}
