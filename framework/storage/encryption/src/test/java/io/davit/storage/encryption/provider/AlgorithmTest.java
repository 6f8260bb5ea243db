package io.davit.storage.encryption.provider;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class AlgorithmTest {

    private static final byte[] ASSOCIATED_DATA = "/registry/secrets/default/one".getBytes(UTF_8);
    private static final String SECRET_JSON =
            "{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"metadata\":{\"name\":\"one\"},\"data\":{\"password\":\"aHVzaA==\"}}";

    private static Provider newProvider(Algorithm algorithm) {
        byte[] key = new byte[32];
        Arrays.fill(key, (byte) 7);
        return algorithm.with("key1", key);
    }

    @ParameterizedTest
    @EnumSource
    void encryptsAndDecryptsValue(Algorithm algorithm) throws Exception {
        Provider provider = newProvider(algorithm);

        byte[] stored = provider.encrypt(ASSOCIATED_DATA, SECRET_JSON.getBytes(UTF_8));

        assertThat(new String(stored, UTF_8))
                .startsWith("k8s:enc:" + algorithm.word() + ":v1:key1:")
                .doesNotContain("password");
        assertThat(provider.decrypt(ASSOCIATED_DATA, stored)).asString(UTF_8).isEqualTo(SECRET_JSON);
        assertThat(provider.encrypt(ASSOCIATED_DATA, SECRET_JSON.getBytes(UTF_8)))
                .isNotEqualTo(stored);
    }

    /** Encrypted by the packages of kube-apiserver 1.36. */
    @ParameterizedTest
    @CsvSource({
        "AESGCM, azhzOmVuYzphZXNnY206djE6a2V5MTor9XImLLsVI2qsPIsMHXRhfQ1Om6Ok0sPwT9ogLXiqgn2rN4RW7yoaeX7oME+inNI3bbbvzSuwygg1774gHPLz4IgK+V//TdaeeX7j/WKTNwkl8uc3ilK5AxNBjWeNdjgJudautNBmIi2vGcGWaXY5sAtSVNRLBPA=",
        "AESCBC, azhzOmVuYzphZXNjYmM6djE6a2V5MTp9UXxkYi7dLZi49hnTwI0dUx6Lznc7FdAlGR8eGo2XXEkfUbDtvkA7H6VJB3exPhf4xyqnbzt1LTWCvtbb/XLx8rHCmRU26jGvqbdnoY1YKbyAaiEb0LJ2H0y6rHl51u5oG0Yo+wknCuunYInjZ7e8",
        "SECRETBOX, azhzOmVuYzpzZWNyZXRib3g6djE6a2V5MToo12V/v7kYj4aYFuRSM0Ah+lVJltkH7AJONnZXeUC1IZAk/VTirhaRTSC5C/XwgFTMZ//TcgM0+6e8GuyZw7gMgNEvpM1XbpWyIWpEVDixw120H92eQ8bC6YCOrSCrBqKo3FFF1uWFG+xAB4qqNYAzkzeimLZJdHjO9Bopwm00S12OXiY="
    })
    void decryptsValuesWrittenByKubeApiserver(Algorithm algorithm, String stored) throws Exception {
        assertThat(newProvider(algorithm)
                        .decrypt(ASSOCIATED_DATA, Base64.getDecoder().decode(stored)))
                .asString(UTF_8)
                .isEqualTo(SECRET_JSON);
    }

    @ParameterizedTest
    @EnumSource
    void detectsAnyModifiedByte(Algorithm algorithm) throws Exception {
        Provider provider = newProvider(algorithm);
        byte[] stored = provider.encrypt(ASSOCIATED_DATA, SECRET_JSON.getBytes(UTF_8));
        // Without an authentication tag, the first block can be modified through the IV.
        int from = provider.prefix().length + (algorithm == Algorithm.AESCBC ? 16 : 0);

        for (int i = from; i < stored.length; i++) {
            byte[] changed = stored.clone();
            changed[i] ^= 1;
            assertThatThrownBy(() -> provider.decrypt(ASSOCIATED_DATA, changed))
                    .isInstanceOf(GeneralSecurityException.class);
        }
        byte[] cut = Arrays.copyOf(stored, provider.prefix().length + 5);
        assertThatThrownBy(() -> provider.decrypt(ASSOCIATED_DATA, cut)).isInstanceOf(GeneralSecurityException.class);
    }

    @Test
    void rejectsAValueMovedToAnotherStorageKey() throws Exception {
        Provider provider = newProvider(Algorithm.AESGCM);
        byte[] stored = provider.encrypt(ASSOCIATED_DATA, SECRET_JSON.getBytes(UTF_8));

        assertThatThrownBy(() -> provider.decrypt("/registry/secrets/default/two".getBytes(UTF_8), stored))
                .isInstanceOf(GeneralSecurityException.class);
    }
}
