package io.davit.app.audit;

import io.davit.app.client.Api;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/** The results of running the production checklist against one cluster. The audit only lists objects. */
public final class ProductionAudit {

    private record Area(String name, List<Point> points) {}

    private static final List<Area> CHECKLIST = List.of(
            new Area("Availability", Availability.POINTS),
            new Area("Security", Security.POINTS),
            new Area("Monitoring", Monitoring.POINTS),
            new Area("Backup", Backups.POINTS),
            new Area("Resources", Capacity.POINTS),
            new Area("Network", Network.POINTS),
            new Area("Storage", Storage.POINTS),
            new Area("Upgrades", Upgrades.POINTS),
            new Area("Versions", Versions.POINTS));

    private final String server;
    private final String version;
    private final List<Result> results;

    private ProductionAudit(String server, String version, List<Result> results) {
        this.server = server;
        this.version = version;
        this.results = results;
    }

    /** Returns the IDs of all checks, in order. */
    public static List<String> points() {
        return CHECKLIST.stream()
                .flatMap(area -> area.points().stream())
                .map(Point::id)
                .toList();
    }

    /**
     * Reads the cluster and runs the checks.
     *
     * @param skipped IDs of the checks to skip
     * @param excluded namespaces to exclude from workload checks
     * @throws ClientException if the server is unreachable or rejects the credentials
     */
    public static ProductionAudit of(Api api, Set<String> skipped, Set<String> excluded, Instant now) {
        Cluster cluster = new Cluster(api::get, excluded, now);
        return new ProductionAudit(
                api.server().toString(),
                cluster.gitVersion(),
                CHECKLIST.stream()
                        .flatMap(area -> area.points().stream()
                                .map(point -> new Result(
                                        area.name(),
                                        point,
                                        skipped.contains(point.id()) ? new Outcome.Skipped() : check(point, cluster))))
                        .toList());
    }

    private static Outcome check(Point point, Cluster cluster) {
        try {
            return point.check().apply(cluster);
        } catch (Cluster.Unreadable e) {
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

    /** Returns the text report, with at most {@code findings} findings per check. */
    public List<String> lines(int findings) {
        return TextReport.lines(server, version, results, findings);
    }

    public ObjectNode json() {
        return JsonReport.of(server, version, results);
    }

    public ObjectNode sarif() {
        return SarifResults.of(results, isComplete());
    }
}
