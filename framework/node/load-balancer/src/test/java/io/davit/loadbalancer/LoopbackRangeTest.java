package io.davit.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LoopbackRangeTest {

    @Test
    void reservesFirstAddressForIngressController() {
        LoopbackRange range = LoopbackRange.parse("127.7.0.248/29");

        assertThat(range.ingressAddress()).isEqualTo("127.7.0.249");
        assertThat(range.loadBalancerAddresses()).first().isEqualTo("127.7.0.250");
        assertThat(range.loadBalancerAddresses()).last().isEqualTo("127.7.0.254");
        assertThat(range.contains("127.7.0.250")).isTrue();
        assertThat(range.contains("127.7.1.1")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.0/24", "127.0.0.1/24", "127.0.0.0/30", "0.0.0.0/0", "::1/128", "here"})
    void rejectsNonLoopbackOrTooSmallCidr(String text) {
        assertThatThrownBy(() -> LoopbackRange.parse(text))
                .hasMessage("must be a CIDR of at least 8 loopback addresses, such as 127.7.0.0/24, not " + text);
    }
}
