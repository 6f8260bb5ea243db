package io.davit.operator.runtime.event;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CredentialRedactorTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            see https://anna:secret@example.com/a and more | see https://***@example.com/a and more
            redis://:secret@cache:6379 | redis://***@cache:6379
            https://ghp_token@example.com/repo.git | https://***@example.com/repo.git
            amqp://anna:p@ss/w#rd@broker/ | amqp://***@broker/
            a://u:p@one,b://u:p@two | a://***@one,b://***@two
            jdbc:mysql://db/shop?user=anna&password=secret&ssl=true | jdbc:mysql://db/shop?user=anna&password=***&ssl=true
            jdbc:sqlserver://db;Password={a;b};encrypt=true | jdbc:sqlserver://db;Password=***;encrypt=true
            jdbc:oracle:thin:anna/secret@db:1521 | jdbc:oracle:thin:***@db:1521
            https://s3/x?X-Amz-Signature=abc&api_key=def | https://s3/x?X-Amz-Signature=***&api_key=***
            oci://registry:5000/app@sha256:abc | oci://registry:5000/app@sha256:abc
            https://example.com/@anna failed for a@b.c | https://example.com/@anna failed for a@b.c
            """)
    void redactsCredentialsAndNothingElse(String message, String redacted) {
        assertThat(CredentialRedactor.redact(message)).isEqualTo(redacted);
    }
}
