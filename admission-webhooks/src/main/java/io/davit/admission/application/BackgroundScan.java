package io.davit.admission.application;

import io.davit.admission.cluster.ClusterReader;
import io.davit.admission.cluster.WatchedObjects;
import io.davit.admission.scan.ClusterScan;
import io.davit.admission.scan.PolicyReportWriter;
import io.davit.admission.scan.ScanReports;
import io.davit.admission.scan.WorkloadResults;
import io.davit.admission.verdict.ActivePolicies;
import io.davit.admission.verdict.AdmissionScope;
import io.davit.model.error.ApiException;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/** Scans the cluster periodically and keeps the latest reports in memory. */
final class BackgroundScan implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(BackgroundScan.class);

    private final ActivePolicies policies;
    private final AdmissionScope scope;
    private final @Nullable PolicyReportWriter reportWriter;
    private final ClusterReader cluster;
    private final WatchedObjects watchedObjects;
    private final ScanReports.Limits limits;
    private final Clock clock;
    private final MultiGauge resultGauges;
    private volatile @Nullable ScanReports lastReports;
    private volatile Map<ScanReports.PolicyStatusKey, Long> resultCounts = Map.of();

    /** @param reportWriter null if reports are not stored in the cluster */
    BackgroundScan(
            ActivePolicies policies,
            AdmissionScope scope,
            ClusterReader cluster,
            WatchedObjects watchedObjects,
            @Nullable PolicyReportWriter reportWriter,
            ScanReports.Limits limits,
            Clock clock,
            MeterRegistry meters) {
        this.policies = policies;
        this.scope = scope;
        this.cluster = cluster;
        this.watchedObjects = watchedObjects;
        this.reportWriter = reportWriter;
        this.limits = limits;
        this.clock = clock;
        this.resultGauges = MultiGauge.builder("davit.admission.scan.results")
                .description("Objects in the last scan, by policy and result")
                .register(meters);
        Gauge.builder(
                        "davit.admission.scan.timestamp",
                        () -> lastReports()
                                .map(each -> each.time().getEpochSecond())
                                .orElse(0L))
                .description("Start time of the last completed scan")
                .baseUnit("seconds")
                .register(meters);
        Gauge.builder(
                        "davit.admission.scan.missed.resources",
                        () -> lastReports()
                                .map(each -> each.skippedResources().size())
                                .orElse(0))
                .description("Resources that the last scan could not list")
                .register(meters);
    }

    Optional<ScanReports> lastReports() {
        return Optional.ofNullable(lastReports);
    }

    @Override
    public void run() {
        ScanReports reports = new ScanReports(limits, clock.instant());
        WorkloadResults workloads = new WorkloadResults();
        ClusterScan.run(
                policies.get(),
                scope,
                cluster,
                watchedObjects.knownObjects(),
                this::getNamespace,
                reports,
                reportWriter == null ? (_, _) -> {} : workloads::addResults);
        lastReports = reports;
        resultCounts = reports.resultCounts();
        // Reuse gauges across scans: a scrape during a replacement would see a duplicate and fail.
        resultGauges.register(resultCounts.keySet().stream()
                .<MultiGauge.Row<?>>map(each -> MultiGauge.Row.of(
                        Tags.of("policy", each.policy(), "result", each.status().name()),
                        () -> resultCounts.getOrDefault(each, 0L)))
                .toList());
        reports.skippedResources().forEach((resource, reason) -> LOG.warn("The scan skipped {}: {}", resource, reason));
        LOG.info("Scanned {} objects", reports.objectCount());
        if (reportWriter != null) {
            reportWriter.write(workloads.toReports(reports));
        }
    }

    private ObjectNode getNamespace(String name) {
        try {
            return watchedObjects.getNamespace(name);
        } catch (ApiException deletedDuringScan) {
            return watchedObjects.knownObjects().namespace(name);
        }
    }
}
