package io.davit.admission.application;

import io.davit.admission.cluster.AccessReviews;
import io.davit.admission.cluster.ClusterReader;
import io.davit.admission.cluster.ClusterTypes;
import io.davit.admission.cluster.WatchedObjects;
import io.davit.admission.scan.ScanReports;
import io.davit.admission.verdict.JavaPolicy;
import io.davit.admission.verdict.PolicySet;
import io.davit.admission.webhook.PolicyWebhook;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.boot.OperatorProperties;
import io.davit.operator.runtime.boot.StartFailure;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/**
 * Evaluates admission policies as a webhook, and scans a cluster's existing objects. With the argument {@code
 * watchdog}, runs the {@linkplain WatchdogApplication watchdog} instead.
 *
 * <p>An application that imports this class may add beans: {@link JavaPolicy Java policies}, and any {@code @Webhook}.
 */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableConfigurationProperties(AdmissionProperties.class)
@Import(ReportRoutes.class)
public class AdmissionApplication {

    static final String NAME = "spring.application.name=davit-admission-webhooks";

    private static final Duration DISCOVERY_INTERVAL = Duration.ofSeconds(30);

    public static void main(String... arguments) {
        (List.of(arguments).contains("watchdog") ? WatchdogApplication.builder() : builder()).run(arguments);
    }

    /**
     * @param more additional configuration classes
     */
    public static SpringApplicationBuilder builder(Class<?>... more) {
        return new SpringApplicationBuilder(AdmissionApplication.class)
                .sources(more)
                .properties(NAME, "spring.main.banner-mode=off", "server.port=8081");
    }

    @Bean
    PolicySet policies(AdmissionProperties properties, ObjectProvider<JavaPolicy> java, MeterRegistry meters) {
        PolicySet policies =
                ConfiguredPolicies.read(properties, java.orderedStream().toList(), Clock.systemUTC());
        policies.exceptions()
                .forEach(exception -> Gauge.builder(
                                "davit.admission.exception.end.timestamp",
                                () -> exception.end().getEpochSecond())
                        .description("Expiry time of a policy exception")
                        .baseUnit("seconds")
                        .tag("exception", exception.name())
                        .register(meters));
        return policies;
    }

    @Bean
    ApiClient policyClient(KubernetesClient client, KubernetesJson json, OperatorProperties properties) {
        return new ApiClient(client, json, properties.requestTimeout());
    }

    /** Syncs the caches before any review is served, because a missing parameter would change the results. */
    @Bean
    WatchedObjects watchedObjects(ApiClient api, PolicySet policies) {
        WatchedObjects watched = new WatchedObjects(api, policies.needed());
        try {
            watched.start();
            return watched;
        } catch (ClusterReader.Refused e) {
            watched.close();
            throw new StartFailure(
                    "Cannot read the objects that the policies reference: " + e.getMessage(),
                    "For parameters in the cluster, add their resource to the chart value policies.reads.");
        }
    }

    @Bean
    PeriodicTask parameterDiscovery(WatchedObjects watched) {
        return new PeriodicTask("parameter discovery", DISCOVERY_INTERVAL, watched::start);
    }

    @Bean
    PolicyWebhook.Lookups lookups(ApiClient api, WatchedObjects watched) {
        return new PolicyWebhook.Lookups(
                watched.known(),
                watched::namespace,
                user -> new AccessReviews(api, user),
                new ClusterTypes(WatchedObjects.reader(api), Clock.systemUTC()));
    }

    @Bean
    PolicyWebhook validatingPolicies(
            PolicySet policies, PolicyWebhook.Lookups lookups, AdmissionProperties properties, MeterRegistry meters) {
        return PolicyWebhook.validating(policies, lookups, properties.failurePolicy(), meters);
    }

    @Bean
    PolicyWebhook mutatingPolicies(
            PolicySet policies, PolicyWebhook.Lookups lookups, AdmissionProperties properties, MeterRegistry meters) {
        return PolicyWebhook.mutating(policies, lookups, properties.failurePolicy(), meters);
    }

    @Bean
    BackgroundScan scan(PolicySet policies, ApiClient api, AdmissionProperties properties, MeterRegistry meters) {
        ScanReports.Limits limits = new ScanReports.Limits(
                properties.scan().maxResultsPerNamespace(), properties.scan().maxResults());
        return new BackgroundScan(policies, WatchedObjects.reader(api), limits, Clock.systemUTC(), meters);
    }

    @Bean
    @ConditionalOnBooleanProperty(name = "davit.admission.scan.enabled", matchIfMissing = true)
    PeriodicTask scanning(BackgroundScan scan, AdmissionProperties properties) {
        return new PeriodicTask("scan", properties.scan().interval(), scan);
    }
}
