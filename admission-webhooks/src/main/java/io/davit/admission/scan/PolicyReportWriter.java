package io.davit.admission.scan;

import io.davit.admission.cluster.ClusterReader;
import io.davit.admission.cluster.ServedResource;
import io.davit.admission.cluster.WatchedObjects;
import io.davit.model.GroupVersion;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Stores one PolicyReport per namespace and one ClusterPolicyReport. It writes only those whose results have changed,
 * so replicas that scan the same objects do not repeat each other's writes.
 */
public final class PolicyReportWriter {

    private static final Logger LOG = LoggerFactory.getLogger(PolicyReportWriter.class);
    private static final String FIELD_MANAGER = "davit-admission-webhooks";
    private static final String MANAGED_BY_LABEL = "app.kubernetes.io/managed-by";
    private static final String SKIPPED_RESOURCES_ANNOTATION = "davit.io/resources-missed";

    /** A third of etcd's default request limit. */
    private static final int MAX_RESULTS_BYTES = 512 * 1024;

    private static final GroupVersion REPORT_GROUP_VERSION = new GroupVersion("wgpolicyk8s.io", "v1alpha2");
    private static final ServedResource POLICY_REPORTS = new ServedResource(
            REPORT_GROUP_VERSION.resource("policyreports"), REPORT_GROUP_VERSION.kind("PolicyReport"), true);
    private static final ServedResource CLUSTER_POLICY_REPORTS = new ServedResource(
            REPORT_GROUP_VERSION.resource("clusterpolicyreports"),
            REPORT_GROUP_VERSION.kind("ClusterPolicyReport"),
            false);

    private final ClusterClient api;
    private final ClusterReader cluster;
    private final String reportName;

    /** @param reportName the name of the reports, which distinguishes installations */
    public PolicyReportWriter(ClusterClient api, String reportName) {
        this.api = api;
        this.cluster = WatchedObjects.createReader(api);
        this.reportName = reportName;
    }

    /**
     * Replaces the stored reports. After an incomplete scan, none is deleted.
     *
     * @throws ClusterReader.RequestFailedException if the reports cannot be listed
     */
    public void write(ScanReports reports) {
        Map<String, ObjectNode> stored = new HashMap<>();
        for (ServedResource resource : List.of(POLICY_REPORTS, CLUSTER_POLICY_REPORTS)) {
            cluster.list(resource, "", "metadata.name=" + reportName, report -> {
                if (FIELD_MANAGER.equals(Meta.of(report).labels().get(MANAGED_BY_LABEL))) {
                    stored.put(Meta.of(report).namespace(), comparableContent(report));
                }
            });
        }
        ArrayNode owners = fetchOwnerReferences();
        for (JsonNode each : reports.toJson().path("items")) {
            ObjectNode report = truncate((ObjectNode) each);
            Meta meta = Meta.of(report);
            meta.name(reportName);
            meta.label(MANAGED_BY_LABEL, FIELD_MANAGER);
            meta.node().set("ownerReferences", owners);
            if (!reports.skippedResources().isEmpty()) {
                meta.annotation(
                        SKIPPED_RESOURCES_ANNOTATION,
                        String.join(",", reports.skippedResources().keySet()));
            }
            if (!comparableContent(report).equals(stored.remove(meta.namespace()))) {
                send("PATCH", meta.namespace(), "?force=true&fieldManager=" + FIELD_MANAGER, report);
            }
        }
        if (reports.skippedResources().isEmpty()) {
            stored.keySet().forEach(namespace -> send("DELETE", namespace, "", null));
        }
    }

    /**
     * Returns a reference to the ClusterRole that permits writing reports, so that they are garbage-collected when they
     * are disabled or the service is uninstalled. An installation without the chart has none.
     */
    private ArrayNode fetchOwnerReferences() {
        ArrayNode owners = Json.array();
        String role = reportName + "-reports";
        try {
            String uid = Meta.of(cluster.get("/apis/rbac.authorization.k8s.io/v1/clusterroles/" + role))
                    .uid();
            owners.addObject()
                    .put("apiVersion", "rbac.authorization.k8s.io/v1")
                    .put("kind", "ClusterRole")
                    .put("name", role)
                    .put("uid", uid);
        } catch (ClusterReader.RequestFailedException e) {
            if (!e.isNotFound() && !e.isForbidden()) {
                throw e;
            }
        }
        return owners;
    }

    private static ObjectNode truncate(ObjectNode report) {
        ArrayNode results = report.withArrayProperty("results");
        int fitting = 0;
        long bytes = 0;
        for (JsonNode result : results) {
            bytes += Json.bytes(result).length;
            fitting += bytes <= MAX_RESULTS_BYTES ? 1 : 0;
        }
        if (fitting < results.size()) {
            long omitted = Long.parseLong(
                    Meta.of(report).annotations().getOrDefault(ScanReports.OMITTED_RESULTS_ANNOTATION, "0"));
            Meta.of(report)
                    .annotation(
                            ScanReports.OMITTED_RESULTS_ANNOTATION, Long.toString(omitted + results.size() - fitting));
            while (results.size() > fitting) {
                results.remove(results.size() - 1);
            }
        }
        return report;
    }

    /** Returns what a write would change, apart from the time of the scan. */
    private static ObjectNode comparableContent(ObjectNode report) {
        ObjectNode content = Json.parseObject(Json.bytes(report)).retain("summary", "results");
        content.path("results").forEach(result -> {
            if (result instanceof ObjectNode fields) {
                fields.remove("timestamp");
            }
        });
        Map<String, String> annotations = Meta.of(report).annotations();
        return content.put(
                        ScanReports.OMITTED_RESULTS_ANNOTATION, annotations.get(ScanReports.OMITTED_RESULTS_ANNOTATION))
                .put(SKIPPED_RESOURCES_ANNOTATION, annotations.get(SKIPPED_RESOURCES_ANNOTATION))
                .put("owner", report.at("/metadata/ownerReferences/0/uid").asString(""));
    }

    private void send(String method, String namespace, String query, @Nullable ObjectNode report) {
        String path =
                (namespace.isEmpty() ? CLUSTER_POLICY_REPORTS : POLICY_REPORTS).path(namespace) + "/" + reportName;
        try {
            api.send(
                    method,
                    path + query,
                    report == null ? "application/json" : "application/apply-patch+yaml",
                    report == null ? null : Json.mapper().convertValue(report, Map.class));
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                LOG.warn("Failed to update the report {}: {}", path, e.getMessage());
            }
        }
    }
}
