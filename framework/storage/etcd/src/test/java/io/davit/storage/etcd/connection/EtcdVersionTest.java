package io.davit.storage.etcd.connection;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EtcdVersionTest {

    @ParameterizedTest
    @CsvSource({
        "3.4.23,false",
        "3.4.31,true",
        "3.5.12,false",
        "3.5.13,true",
        "3.6.0-rc.1,true",
        "4.0.0,true",
        "unheard of,false"
    })
    void detectsVersionsWithReliableProgressNotify(String version, boolean reliable) {
        assertThat(EtcdVersion.parse(version).hasReliableProgressNotify()).isEqualTo(reliable);
    }
}
