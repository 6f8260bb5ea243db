package io.davit.admin.audit;

import io.davit.admin.client.RawApiClient;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/**
 * The results of running the production checklist against one cluster. The audit only lists objects.
 *
 * <p>It never guesses, because users would then ignore it or wrongly trust it. A check that the objects cannot decide
 * is a question. {@link SkewPolicy} and {@link SecurityChecks} need a review for each release of Kubernetes.
 */
public final class ProductionAudit {

    private record Category(String name, List<Check> checks) {}

    private static final List<Category> CHECKLIST = List.of(
            new Category("Availability", AvailabilityChecks.CHECKS),
            new Category("Security", SecurityChecks.CHECKS),
            new Category("Monitoring", MonitoringChecks.CHECKS),
            new Category("Backup", BackupChecks.CHECKS),
            new Category("Resources", CapacityChecks.CHECKS),
            new Category("Network", NetworkChecks.CHECKS),
            new Category("Storage", StorageChecks.CHECKS),
            new Category("Upgrades", UpgradeChecks.CHECKS),
            new Category("Versions", VersionChecks.CHECKS));

    private final String serverUrl;
    private final String serverVersion;
    private final List<CheckResult> results;

    private ProductionAudit(String serverUrl, String serverVersion, List<CheckResult> results) {
        this.serverUrl = serverUrl;
        this.serverVersion = serverVersion;
        this.results = results;
    }

    /** Returns the IDs of all checks, in order. */
    public static List<String> checkIds() {
        return CHECKLIST.stream()
                .flatMap(area -> area.checks().stream())
                .map(Check::id)
                .toList();
    }

    /**
     * Reads the cluster and runs the checks.
     *
     * @param skipped IDs of the checks to skip
     * @param excluded namespaces to exclude from workload checks
     * @throws ClientException if the server is unreachable or rejects the credentials
     */
    public static ProductionAudit run(RawApiClient api, Set<String> skipped, Set<String> excluded, Instant now) {
        Cluster cluster = new Cluster(api::get, excluded, now);
        return new ProductionAudit(
                api.server().toString(),
                cluster.gitVersion(),
                CHECKLIST.stream()
                        .flatMap(area -> area.checks().stream()
                                .map(check -> new CheckResult(
                                        area.name(),
                                        check,
                                        skipped.contains(check.id())
                                                ? new Outcome.Skipped()
                                                : runCheck(check, cluster))))
                        .toList());
    }

    private static Outcome runCheck(Check check, Cluster cluster) {
        try {
            return check.evaluator().apply(cluster);
        } catch (Cluster.ListFailedException e) {
            return e.outcome();
        }
    }

    public boolean hasFindings() {
        return results.stream().anyMatch(each -> each.outcome() instanceof Outcome.Failed);
    }

    /** Returns whether every resource that the checks need could be read. */
    public boolean isComplete() {
        return results.stream().noneMatch(each -> each.outcome() instanceof Outcome.Unknown);
    }

    /** Returns the text report, with at most {@code maxFindings} findings per check. */
    public List<String> toTextLines(int maxFindings) {
        return TextReport.formatLines(serverUrl, serverVersion, results, maxFindings);
    }

    public ObjectNode toJson() {
        return JsonReport.render(serverUrl, serverVersion, results);
    }

    public ObjectNode toSarif() {
        return SarifResults.render(results, isComplete());
    }
}
