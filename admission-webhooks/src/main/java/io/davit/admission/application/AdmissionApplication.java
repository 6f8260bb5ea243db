package io.davit.admission.application;

import io.davit.admission.cluster.ApiOwnerSource;
import io.davit.admission.cluster.ApiPullSecretSource;
import io.davit.admission.cluster.ClusterReader;
import io.davit.admission.cluster.ClusterTypes;
import io.davit.admission.cluster.OwnUser;
import io.davit.admission.cluster.SubjectAccessReviewAuthorizer;
import io.davit.admission.cluster.WatchedObjects;
import io.davit.admission.image.CachingImageVerifier;
import io.davit.admission.image.ImageVerifier;
import io.davit.admission.library.BuiltInPolicies;
import io.davit.admission.registry.AllowedRegistries;
import io.davit.admission.registry.PullSecrets;
import io.davit.admission.registry.RegistryTransport;
import io.davit.admission.resource.PolicyController;
import io.davit.admission.resource.PolicyDiagnostics;
import io.davit.admission.scan.PolicyReportWriter;
import io.davit.admission.scan.ScanReports;
import io.davit.admission.verdict.ActivePolicies;
import io.davit.admission.verdict.AdmissionScope;
import io.davit.admission.verdict.JavaPolicy;
import io.davit.admission.verdict.PolicySet;
import io.davit.admission.verdict.WorkloadOwnerResolver;
import io.davit.admission.webhook.OutageRule;
import io.davit.admission.webhook.PolicyWebhook;
import io.davit.admission.webhook.PolicyWebhook.Phase;
import io.davit.admission.webhook.ViolationRecorder;
import io.davit.operator.client.OperatorCluster;
import io.davit.webhook.WebhookStatus;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/**
 * Evaluates admission policies as a webhook, and scans a cluster's existing objects. With the arguments {@code test
 * NAME}, runs the {@link WebhookConnectivityCheck} instead.
 *
 * <p>An application that imports this class may add beans: {@link JavaPolicy Java policies}, and any {@code @Webhook}.
 */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableConfigurationProperties({AdmissionProperties.class, ImageVerificationProperties.class})
@Import({ReportRoutes.class, ServiceEventRecorder.class, AdmissionApplication.PolicyWebhookFactory.class})
public class AdmissionApplication {

    private static final Logger LOG = LoggerFactory.getLogger(AdmissionApplication.class);
    private static final Duration DISCOVERY_INTERVAL = Duration.ofSeconds(30);
    private static final Duration MIN_SCAN_INTERVAL = Duration.ofSeconds(30);

    public static void main(String... arguments) {
        if (arguments.length == 2 && arguments[0].equals("test")) {
            System.exit(WebhookConnectivityCheck.run(arguments[1]));
        }
        builder().run(arguments);
    }

    /**
     * @param additionalSources additional configuration classes
     */
    public static SpringApplicationBuilder builder(Class<?>... additionalSources) {
        return new SpringApplicationBuilder(AdmissionApplication.class)
                .sources(additionalSources)
                .properties(
                        "spring.application.name=davit-admission-webhooks",
                        "spring.main.banner-mode=off",
                        "server.port=8081",
                        "davit.management-server.enabled=true");
    }

    @Bean
    ImageVerifier imageVerifier(ImageVerificationProperties properties, OperatorCluster cluster) {
        if (properties.registries().isEmpty()) {
            return ImageVerifier.failing(image -> AllowedRegistries.rejectionMessage(image.registry()));
        }
        try {
            return new CachingImageVerifier(
                    new RegistryTransport(
                            new AllowedRegistries(properties.registries()),
                            Objects.requireNonNullElse(properties.caBundle(), "")),
                    new PullSecrets(
                            new ApiPullSecretSource(WatchedObjects.createReader(cluster.clusterClient())),
                            Objects.requireNonNullElse(cluster.client().getNamespace(), "default"),
                            properties.pullSecrets(),
                            properties.podPullSecrets()),
                    properties.cacheTtl(),
                    properties.timeout(),
                    Clock.systemUTC());
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new FailureAnalyzedException(
                    "Cannot verify images: " + e.getMessage(),
                    "Fix registries, caBundle or cacheTtl in the chart value imageVerification.");
        }
    }

    @Bean
    ActivePolicies policies(AdmissionProperties properties, ImageVerifier images, ObjectProvider<JavaPolicy> java) {
        PolicySet policies =
                ConfiguredPolicies.load(properties, java.orderedStream().toList(), Clock.systemUTC(), images);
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
    WatchedObjects watchedObjects(
            OperatorCluster cluster, ActivePolicies policies, AdmissionProperties properties, MeterRegistry meters) {
        WatchedObjects watched =
                new WatchedObjects(cluster.clusterClient(), properties.cacheBytes(), Clock.systemUTC());
        Gauge.builder("davit.admission.cache", watched::estimatedBytes)
                .description("Estimated size of the objects that policies read")
                .baseUnit("bytes")
                .register(meters);
        Gauge.builder(
                        "davit.admission.cache.evicted.collections",
                        () -> watched.knownObjects().evicted().size())
                .description("Collections that policies cannot read because they exceed the memory budget")
                .register(meters);
        try {
            watched.watch(policies.get().requiredObjects());
            watched.watchIfPossible(policies.get().optionalObjects());
            return watched;
        } catch (ClusterReader.RequestFailedException e) {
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
                () -> watched.refresh(policies.get().requiredObjects()));
    }

    @Bean
    WebhookMonitor webhookMonitor(ObjectProvider<WebhookStatus> webhooks, ServiceEventRecorder events) {
        return new WebhookMonitor(webhooks::getIfAvailable, events, Clock.systemUTC());
    }

    @Bean
    PeriodicTask webhookMonitoring(WebhookMonitor monitor, ObjectProvider<PolicyController> controller) {
        return new PeriodicTask("webhook monitoring", Duration.ofSeconds(1), () -> {
            monitor.update();
            controller.ifAvailable(policies -> policies.notifyIfChanged(monitor.state()));
        });
    }

    @Bean
    PeriodicTask watchMonitoring(WatchedObjects watched, Optional<PolicyController> controller, MeterRegistry meters) {
        List<WatchedObjects> caches = Stream.concat(
                        Stream.of(watched), controller.map(PolicyController::resourceCache).stream())
                .toList();
        Gauge.builder(
                        "davit.admission.cache.stale.watches",
                        () -> caches.stream()
                                .mapToInt(each -> each.staleWatches().size())
                                .sum())
                .description("Watches that keep failing, so that policies or the objects that they read are outdated")
                .register(meters);
        return new PeriodicTask(
                "watch monitoring", Duration.ofSeconds(1), () -> caches.forEach(WatchedObjects::checkWatches));
    }

    /** A service that only scans reports on what its webhooks would check. */
    @Bean
    AdmissionScope admissionScope(Optional<WebhookStatus> webhooks, Environment environment) {
        Set<String> excluded = new HashSet<>(AdmissionScope.SYSTEM_NAMESPACES);
        Binder.get(environment)
                .bind("davit.webhook.excluded-namespaces", Bindable.setOf(String.class))
                .ifBound(excluded::addAll);
        return AdmissionScope.excluding(
                webhooks.map(WebhookStatus::excludedNamespaces).orElse(excluded));
    }

    @Bean
    PolicyDiagnostics policyDiagnostics(
            OperatorCluster cluster, WatchedObjects watched, AdmissionScope scope, ActivePolicies configured) {
        PolicyDiagnostics diagnostics = new PolicyDiagnostics(
                WatchedObjects.createReader(cluster.clusterClient()), watched, scope, Clock.systemUTC());
        diagnostics
                .findUnmatchedRules(configured.get())
                .forEach(warning -> LOG.warn("Check the policies: {}", warning));
        return diagnostics;
    }

    /** Activates the cluster's policies before any review is served. */
    @Bean
    @ConditionalOnBooleanProperty(name = "davit.admission.resources", matchIfMissing = true)
    PolicyController policyController(
            ImageVerifier images,
            OperatorCluster cluster,
            ActivePolicies policies,
            WatchedObjects watched,
            AdmissionProperties properties,
            PolicyDiagnostics diagnostics,
            MeterRegistry meters) {
        PolicyController controller = new PolicyController(
                cluster.clusterClient(),
                policies,
                resource -> ConfiguredPolicies.compile(resource, properties, Clock.systemUTC(), images),
                watched,
                diagnostics,
                properties.failurePolicy(),
                Clock.systemUTC());
        Gauge.builder("davit.admission.resources.not.ready", controller::notReadyCount)
                .description("Policies and exceptions whose Ready condition is false")
                .register(meters);
        try {
            controller.reconcile();
            return controller;
        } catch (ClusterReader.RequestFailedException e) {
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
    PolicyWebhook.ClusterAccess lookups(OperatorCluster cluster, WatchedObjects watched) {
        return new PolicyWebhook.ClusterAccess(
                watched::forReview,
                watched::getNamespace,
                user -> new SubjectAccessReviewAuthorizer(cluster.clusterClient(), user),
                new ClusterTypes(WatchedObjects.createReader(cluster.clusterClient()), Clock.systemUTC()),
                WorkloadOwnerResolver.forAdmission(
                        new ApiOwnerSource(WatchedObjects.createReader(cluster.clusterClient()))));
    }

    @Bean
    OutageRule outageRule(OperatorCluster cluster, AdmissionProperties properties) {
        return OutageRule.of(properties.failurePolicy())
                .whileInstalled(
                        OwnUser.name(cluster.clusterClient()),
                        Objects.requireNonNullElse(cluster.client().getNamespace(), "default"));
    }

    /** Creates the webhooks, which share everything but their phase. */
    record PolicyWebhookFactory(
            ActivePolicies policies,
            PolicyWebhook.ClusterAccess lookups,
            OutageRule outage,
            ImageVerifier images,
            ViolationRecorder violations,
            MeterRegistry meters) {

        PolicyWebhook forPhase(Phase phase) {
            return new PolicyWebhook(phase, policies, lookups, outage, images.timeout(), violations, meters);
        }
    }

    @Bean
    ViolationRecorder violationRecorder(OperatorCluster cluster) {
        return new ViolationRecorder(
                cluster.clusterClient().eventRecorder("davit-admission-webhooks", Clock.systemUTC()));
    }

    @Bean
    PolicyWebhook validatingPolicies(PolicyWebhookFactory webhooks) {
        return webhooks.forPhase(Phase.VALIDATING);
    }

    @Bean
    PolicyWebhook mutatingPolicies(PolicyWebhookFactory webhooks) {
        return webhooks.forPhase(Phase.MUTATING);
    }

    /** Declared after {@link #mutatingPolicies}, because webhooks are registered in the order of their beans. */
    @Bean
    PolicyWebhook reinvokedPolicies(PolicyWebhookFactory webhooks) {
        return webhooks.forPhase(Phase.REINVOKED);
    }

    @Bean
    BackgroundScan scan(
            ActivePolicies policies,
            AdmissionScope scope,
            WatchedObjects watched,
            OperatorCluster cluster,
            AdmissionProperties properties,
            MeterRegistry meters,
            @Value("${davit.webhook.name:${spring.application.name:davit}}") String name) {
        ScanReports.Limits limits = new ScanReports.Limits(
                properties.scan().maxResultsPerNamespace(), properties.scan().maxResults());
        PolicyReportWriter writer =
                properties.scan().policyReports() ? new PolicyReportWriter(cluster.clusterClient(), name) : null;
        return new BackgroundScan(
                policies,
                scope,
                WatchedObjects.createReader(cluster.clusterClient()),
                watched,
                writer,
                limits,
                Clock.systemUTC(),
                meters);
    }

    @Bean
    @ConditionalOnBooleanProperty(name = "davit.admission.scan.enabled", matchIfMissing = true)
    PeriodicTask scanning(BackgroundScan scan, ActivePolicies policies, AdmissionProperties properties) {
        PeriodicTask task = new PeriodicTask("scan", properties.scan().interval(), MIN_SCAN_INTERVAL, scan);
        policies.onChange(task::trigger);
        return task;
    }
}
