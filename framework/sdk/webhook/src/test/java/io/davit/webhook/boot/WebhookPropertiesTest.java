package io.davit.webhook.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class WebhookPropertiesTest {

    @Test
    void defaultsSuitLocalDevelopment() {
        assertThat(new Binder(new MapConfigurationPropertySource(Map.of()))
                        .bindOrCreate("davit.webhook", WebhookProperties.class))
                .isEqualTo(new WebhookProperties(
                        true,
                        null,
                        null,
                        443,
                        "127.0.0.1",
                        0,
                        null,
                        true,
                        Duration.ZERO,
                        Duration.ofSeconds(30),
                        Set.of(),
                        false,
                        true,
                        true));
    }
}
