package io.davit.operator.runtime.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class SecretMaskTest {

    static Stream<Arguments> messages() {
        return Stream.of(
                Arguments.of(
                        "token-1234\n", "invalid header: \"Bearer token-1234\n\"", "invalid header: \"Bearer ***\n\""),
                Arguments.of("p@ss word", "GET /p%40ss+word/p%40ss%20word", "GET /***/***"),
                Arguments.of("say \"when\"", "{\"a\": \"say \\\"when\\\"\"}", "{\"a\": \"***\"}"),
                Arguments.of("first: line\r\n  second: line", "cannot parse second: line", "cannot parse ***"),
                Arguments.of("hunter2", "data={key=aHVudGVyMg==}", "data={key=***}"),
                Arguments.of("read", "'read' is not ready", "'***' is not ready"),
                Arguments.of("1", "1 of 3 members", "1 of 3 members"),
                Arguments.of("orders", "kubectl get orders", "kubectl get orders"));
    }

    @ParameterizedTest
    @MethodSource("messages")
    void masksValuesOnlyWithinTheirReconciliation(String value, String message, String expected) {
        Secret secret = new SecretBuilder()
                .withNewMetadata()
                .withName("orders")
                .endMetadata()
                .addToData("key", Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8)))
                .build();
        List<String> seen = new ArrayList<>();

        SecretMask.runWithNewMask(() -> {
            SecretMask.add(secret, List.of(Optional.of(secret)));
            seen.add(CredentialRedactor.redact(message));
        });
        seen.add(CredentialRedactor.redact(message));

        assertThat(seen).containsExactly(expected, message);
    }
}
