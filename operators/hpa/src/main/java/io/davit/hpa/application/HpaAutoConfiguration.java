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

/**
 * Runs the HPA operator in a standalone application, which installs the chart's CRDs and permissions from this jar.
 *
 * <p>{@code davit-operator-test} brings this jar for its HPA controller, but without the operator's dependencies.
 */
@AutoConfiguration("davit-hpa-operator")
@ConditionalOnClass(
        name = {
            "io.davit.standalone.StandaloneAutoConfiguration",
            "io.davit.crds.autoscaling.Autoscaler",
            "org.apache.hc.client5.http.classic.HttpClient",
            "com.ongres.scram.client.ScramClient"
        })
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
