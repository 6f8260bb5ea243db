package io.davit.hpa.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.hpa.application.HpaProperties.PrometheusServer;
import io.davit.hpa.decision.HpaSettings;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class HpaPropertiesTest {

    @Test
    void defaultsMatchTheDefaultSettings() {
        HpaProperties properties =
                new Binder(new MapConfigurationPropertySource()).bindOrCreate("davit.hpa", HpaProperties.class);

        assertThat(properties.settings()).isEqualTo(HpaSettings.DEFAULT);
        assertThat(properties.scrapeTimeout()).isEqualTo(Duration.ofSeconds(3));
        assertThat(properties.allowedEndpoints()).isEmpty();
        assertThat(properties.prometheus())
                .isEqualTo(new PrometheusServer(null, Duration.ofSeconds(5), null, null, null, Map.of()));
    }
}
