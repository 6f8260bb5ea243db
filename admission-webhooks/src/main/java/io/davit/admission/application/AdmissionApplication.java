package io.davit.admission.application;

import io.davit.admission.cluster.AccessReviews;
import io.davit.admission.cluster.ClusterReader;
import io.davit.admission.cluster.ClusterTypes;
import io.davit.admission.cluster.WatchedObjects;
import io.davit.admission.library.BuiltInPolicies;
import io.davit.admission.resource.PolicyController;
import io.davit.admission.scan.PolicyReportWriter;
import io.davit.admission.scan.ScanReports;
import io.davit.admission.verdict.ActivePolicies;
import io.davit.admission.verdict.JavaPolicy;
import io.davit.admission.verdict.PolicySet;
import io.davit.admission.webhook.DenialRecorder;
import io.davit.admission.webhook.PolicyWebhook;
import io.davit.admission.webhook.PolicyWebhook.Phase;
import io.davit.operator.client.ClusterClient;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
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
@Import({ReportRoutes.class, AdmissionApplication.PolicyWebhooks.class})
public class AdmissionApplication {

    static final String NAME = "spring.application.name=davit-admission-webhooks";

    private static final Logger LOG = LoggerFactory.getLogger(AdmissionApplication.class);
    private static final Duration DISCOVERY_INTERVAL = Duration.ofSeconds(30);
    private static final Duration SHORTEST_SCAN_INTERVAL = Duration.ofSeconds(30);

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
    ActivePolicies policies(AdmissionProperties properties, ObjectProvider<JavaPolicy> java) {
        PolicySet policies =
                ConfiguredPolicies.read(properties, java.orderedStream().toList(), Clock.systemUTC());
        policies.warnings().forEach((name, warning) -> {
            if (!BuiltInPolicies.names().contains(name)) {
                LOG.warn("Check the policies: {}", warning);
            }
        });
        return new ActivePolicies(policies);
    }

    @Bean
    ExceptionMeters exceptionMeters(ActivePolicies policies, MeterRegistry registry) {
        ExceptionMeters meters = new ExceptionMeters(policies, registry);
        policies.onChange(meters::update);
        meters.update();
        return meters;
    }

    /** Syncs the caches before any review is served, because a missing parameter would change the results. */
    @Bean
    WatchedObjects watchedObjects(ClusterClient api, ActivePolicies policies) {
        WatchedObjects watched = new WatchedObjects(api);
        try {
            watched.watch(policies.get().needed());
            return watched;
        } catch (ClusterReader.Refused e) {
            watched.close();
            throw new FailureAnalyzedException(
                    "Cannot read the objects that the policies reference: " + e.getMessage(),
                    "For parameters and lookups in the cluster, add their resource to the chart value policies.reads.");
        }
    }

    @Bean
    PeriodicTask parameterDiscovery(WatchedObjects watched, ActivePolicies policies) {
        return new PeriodicTask(
                "parameter discovery",
                DISCOVERY_INTERVAL,
                () -> watched.watch(policies.get().needed()));
    }

    /** Activates the cluster's policies before any review is served. */
    @Bean
    @ConditionalOnBooleanProperty(name = "davit.admission.resources", matchIfMissing = true)
    PolicyController policyController(
            ClusterClient api, ActivePolicies policies, WatchedObjects watched, AdmissionProperties properties) {
        PolicyController controller = new PolicyController(
                api,
                policies,
                resource -> ConfiguredPolicies.compile(resource, properties, Clock.systemUTC()),
                watched,
                Clock.systemUTC());
        try {
            controller.reconcile();
            return controller;
        } catch (ClusterReader.Refused e) {
            controller.close();
            throw new FailureAnalyzedException(
                    "Cannot read the cluster's policies and exceptions: " + e.getMessage(),
                    "Grant the permission, or set the chart value policies.resources to false.");
        }
    }

    @Bean
    @ConditionalOnBooleanProperty(name = "davit.admission.resources", matchIfMissing = true)
    PeriodicTask policyReconciliation(PolicyController controller) {
        PeriodicTask task = new PeriodicTask("policy reconciliation", DISCOVERY_INTERVAL, controller::reconcile);
        controller.onChange(task::trigger);
        return task;
    }

    @Bean
    PolicyWebhook.Lookups lookups(ClusterClient api, WatchedObjects watched) {
        return new PolicyWebhook.Lookups(
                watched.known(),
                watched::namespace,
                user -> new AccessReviews(api, user),
                new ClusterTypes(WatchedObjects.reader(api), Clock.systemUTC()));
    }

    /** Creates the webhooks, which share everything but their phase. */
    record PolicyWebhooks(
            ActivePolicies policies,
            PolicyWebhook.Lookups lookups,
            AdmissionProperties properties,
            DenialRecorder denials,
            MeterRegistry meters) {

        PolicyWebhook of(Phase phase) {
            return new PolicyWebhook(phase, policies, lookups, properties.failurePolicy(), denials, meters);
        }
    }

    @Bean
    DenialRecorder denialRecorder(ClusterClient api) {
        return new DenialRecorder(api.eventRecorder("davit-admission-webhooks", Clock.systemUTC()));
    }

    @Bean
    PolicyWebhook validatingPolicies(PolicyWebhooks webhooks) {
        return webhooks.of(Phase.VALIDATING);
    }

    @Bean
    PolicyWebhook mutatingPolicies(PolicyWebhooks webhooks) {
        return webhooks.of(Phase.MUTATING);
    }

    /** Declared after {@link #mutatingPolicies}, because webhooks are registered in the order of their beans. */
    @Bean
    PolicyWebhook reinvokedPolicies(PolicyWebhooks webhooks) {
        return webhooks.of(Phase.REINVOKED);
    }

    @Bean
    BackgroundScan scan(
            ActivePolicies policies,
            ClusterClient api,
            AdmissionProperties properties,
            MeterRegistry meters,
            @Value("${davit.webhook.name:${spring.application.name:davit}}") String name) {
        ScanReports.Limits limits = new ScanReports.Limits(
                properties.scan().maxResultsPerNamespace(), properties.scan().maxResults());
        PolicyReportWriter writer = properties.scan().policyReports() ? new PolicyReportWriter(api, name) : null;
        return new BackgroundScan(policies, WatchedObjects.reader(api), writer, limits, Clock.systemUTC(), meters);
    }

    @Bean
    @ConditionalOnBooleanProperty(name = "davit.admission.scan.enabled", matchIfMissing = true)
    PeriodicTask scanning(BackgroundScan scan, ActivePolicies policies, AdmissionProperties properties) {
        PeriodicTask task = new PeriodicTask("scan", properties.scan().interval(), SHORTEST_SCAN_INTERVAL, scan);
        policies.onChange(task::trigger);
        return task;
    }
}
