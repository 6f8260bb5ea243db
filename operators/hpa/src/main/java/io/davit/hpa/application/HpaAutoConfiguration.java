package io.davit.hpa.application;

import io.davit.hpa.HpaController;
import io.davit.hpa.prometheus.DirectMetricsSource;
import java.time.Clock;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** Runs the HPA operator in a standalone application, which installs the chart's CRDs and permissions from this jar. */
@AutoConfiguration
@ConditionalOnClass(name = "io.davit.standalone.StandaloneAutoConfiguration")
@ConditionalOnBooleanProperty("davit.standalone.enabled")
@EnableConfigurationProperties(HpaProperties.class)
@Import(AutoscalerConfiguration.class)
final class HpaAutoConfiguration {

    /** It needs no canary, because the application's API server has no other HPA controller. */
    @Bean
    HpaController davitHpaController(HpaProperties properties, Clock clock) {
        return new HpaController(
                properties.settings(),
                new DirectMetricsSource(
                        properties.prometheus().prometheusClient(), properties.scrapeTimeout(), clock::instant),
                null);
    }
}
