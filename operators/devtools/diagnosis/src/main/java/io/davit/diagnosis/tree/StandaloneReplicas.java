package io.davit.diagnosis.tree;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.diagnosis.tree.OperatorPods.PodReport;
import io.davit.diagnosis.tree.OperatorPods.Responses;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.explain.ExplainServer;
import io.davit.operator.runtime.explain.ResourceReport;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Requests the reports of a standalone application, whose API server collects them from all replicas. */
final class StandaloneReplicas {

    private final ApiClient api;
    private final ObjectMapper mapper;
    private final boolean hasPods;
    private volatile boolean unsupported;

    /** @param hasPods whether the operator may run in a pod instead, so that a failure is to be expected */
    StandaloneReplicas(ApiClient api, ObjectMapper mapper, boolean hasPods) {
        this.api = api;
        this.mapper = mapper;
        this.hasPods = hasPods;
    }

    /** Returns nothing if the pods should be asked. */
    Optional<Responses> ask(LiveObject resource) {
        if (unsupported) {
            return Optional.empty();
        }
        List<PodReport> reports = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        try {
            String path = ExplainServer.STANDALONE_PATH + ExplainServer.path(resource.key(), resource.uid());
            for (JsonNode replica : api.read(path, "application/json", JsonNode.class)) {
                Key address = new Key(null, replica.path("address").asText());
                replica.path("reports")
                        .forEach(each ->
                                reports.add(new PodReport(address, mapper.convertValue(each, ResourceReport.class))));
                if (replica.has("error")) {
                    failures.add("cannot ask replica %s: %s"
                            .formatted(address, replica.path("error").asText()));
                }
            }
        } catch (KubernetesClientException e) {
            unsupported = hasPods;
            failures.add("cannot get %s/*: %s".formatted(ExplainServer.STANDALONE_PATH, ClusterReader.describe(e)));
        }
        return hasPods && reports.isEmpty() ? Optional.empty() : Optional.of(new Responses(reports, failures));
    }
}
