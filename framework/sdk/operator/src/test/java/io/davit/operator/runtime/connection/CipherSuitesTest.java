package io.davit.operator.runtime.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class CipherSuitesTest {

    private static final String AES = "TLS_AES_128_GCM_SHA256";
    private static final String CHACHA20 = "TLS_CHACHA20_POLY1305_SHA256";
    private static final List<String> BOTH = List.of(AES, CHACHA20);
    private static final String C1_ONLY = "-XX:TieredStopAtLevel=1";

    @Test
    void prefersChaCha20WithoutTheOptimizingCompiler() {
        assertThat(CipherSuites.order(List.of(AES), BOTH, List.of(C1_ONLY))).containsExactly(CHACHA20, AES);
        assertThat(CipherSuites.order(BOTH, BOTH, List.of(C1_ONLY))).containsExactly(CHACHA20, AES);
    }

    @Test
    void keepsTheOrderWithTheOptimizingCompiler() {
        assertThat(CipherSuites.order(BOTH, BOTH, List.of())).isEqualTo(BOTH);
        assertThat(CipherSuites.order(BOTH, BOTH, List.of(C1_ONLY, "-XX:TieredStopAtLevel=4")))
                .isEqualTo(BOTH);
    }

    @Test
    void offersNoUnsupportedSuite() {
        assertThat(CipherSuites.order(List.of(AES), List.of(AES), List.of(C1_ONLY)))
                .containsExactly(AES);
    }
}
