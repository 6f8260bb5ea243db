package io.davit.storage.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailureKindTest {

    @ParameterizedTest
    @CsvSource({
        "08P01, DISCONNECTED, false", // PgBouncer
        "08S02, DISCONNECTED, false", // AWS's driver after a failover
        "57P05, DISCONNECTED, false",
        "57014, INTERRUPTED, false",
        "53100, INTERRUPTED, false",
        "40001, CONFLICT, true",
        "40003, OTHER, false",
        "42P01, INCOMPLETE, true",
        "28P01, OTHER, false"
    })
    void classifiesByPostgresqlsCodes(String state, FailureKind kind, boolean precedesCommit) {
        assertThat(FailureKind.of(new SQLException("", state))).isEqualTo(kind);
        assertThat(kind.precedesCommit()).isEqualTo(precedesCommit);
    }
}
