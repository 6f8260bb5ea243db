package io.davit.controllers.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.controllers.accounts.LegacyTokenCleaner.Action;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.time.LocalDate;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LegacyTokenCleanerTest {

    @ParameterizedTest
    @CsvSource({
        "2024-01-01, , , false, INVALIDATE",
        "2024-01-01, , , true, KEEP",
        "2025-12-31, , , false, KEEP",
        "2024-01-01, 2026-05-01, , false, KEEP",
        "2024-01-01, 2025-05-01, , false, INVALIDATE",
        "2024-01-01, yesterday, , false, KEEP",
        "2024-01-01, , 2026-05-01, false, KEEP",
        "2024-01-01, , 2025-05-01, false, DELETE",
        "2024-01-01, , long ago, false, INVALIDATE",
    })
    void decidesWhetherToKeepInvalidateOrDeleteAToken(
            String created, String lastUsed, String invalidSince, boolean required, Action action) {
        Map<String, String> labels = new TreeMap<>();
        if (lastUsed != null) {
            labels.put("kubernetes.io/legacy-token-last-used", lastUsed);
        }
        if (invalidSince != null) {
            labels.put("kubernetes.io/legacy-token-invalid-since", invalidSince);
        }
        Secret secret = new SecretBuilder()
                .withNewMetadata()
                .withCreationTimestamp(created + "T00:00:00Z")
                .withLabels(labels)
                .endMetadata()
                .build();

        assertThat(LegacyTokenCleaner.decideAction(secret, LocalDate.parse("2026-06-01"), required))
                .isEqualTo(action);
    }
}
