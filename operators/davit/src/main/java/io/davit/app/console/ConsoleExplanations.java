package io.davit.app.console;

import io.davit.admin.client.ClientConfig;
import io.davit.admin.client.ClientException;
import io.davit.admin.client.RawApiClient;
import io.davit.admission.cluster.ClusterReader;
import io.davit.admission.library.BuiltInPolicies;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.scan.ClusterScan;
import io.davit.admission.scan.ScanReports;
import io.davit.admission.verdict.AdmissionScope;
import io.davit.admission.verdict.PolicyObjects;
import io.davit.admission.verdict.PolicySet;
import io.davit.apiserver.request.Query;
import io.davit.apiserver.status.Statuses;
import io.davit.app.cli.CommandException;
import io.davit.app.cli.OperatorClient;
import io.davit.app.explain.SchedulerConfigReader;
import io.davit.app.policy.PolicyScanCommand;
import io.davit.app.policy.PolicySelection;
import io.davit.crds.autoscaling.Autoscaler;
import io.davit.diagnosis.Diagnosis;
import io.davit.hpa.decision.HpaSettings;
import io.davit.hpa.explanation.AutoscalerDryRun;
import io.davit.hpa.explanation.DecisionDryRun;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import io.davit.network.Connections;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.ObjectSource;
import io.davit.scheduler.Scheduler;
import io.davit.scheduler.configuration.SchedulerConfiguration;
import io.davit.scheduler.explanation.SchedulingExplanation;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Provides the console with the results of {@code davit explain}, {@code hpa explain} and {@code policy scan}.
 *
 * @param schedulerConfigFile the scheduler configuration file; null for the default configuration
 */
public record ConsoleExplanations(
        ClientConfig clientConfig, @Nullable Path schedulerConfigFile) {

    private static final Pattern DNS_NAME_PATTERN = Pattern.compile("[a-z0-9][-a-z0-9.]{0,252}");
    private static final String POLICY_API_VERSION = "admissionregistration.k8s.io/v1";
    private static final ScanReports.Limits SCAN_LIMITS = new ScanReports.Limits(500, 2000);

    public JsonNode handle(String topic, Query query) {
        if (topic.equals("namespaces")) {
            // The Kubernetes API cannot list a user's namespaces, so the kubeconfig's is the only candidate.
            return Json.array().add(clientConfig.namespace());
        }
        try (RawApiClient api = new RawApiClient(clientConfig)) {
            return topic.equals("policies")
                    ? scanPolicies(api, query.booleanValue("readyMade"))
                    : Json.object()
                            .put(
                                    "text",
                                    explain(api, topic, query)
                                            .orElseThrow(() -> new ApiException(
                                                    Reason.NOT_FOUND,
                                                    Json.quote(query.firstValue("name")) + " not found")));
        } catch (RuntimeException e) {
            if (isForbidden(e)) {
                throw new ApiException(Reason.FORBIDDEN, String.valueOf(e.getMessage()));
            }
            boolean expected = CommandException.hasUserMessage(e)
                    || e instanceof KubernetesClientException
                    || e instanceof ClusterReader.RequestFailedException;
            throw expected ? ApiException.badRequest(String.valueOf(e.getMessage())) : e;
        }
    }

    private static boolean isForbidden(RuntimeException failure) {
        return switch (failure) {
            case ClientException e -> e.isForbidden();
            case ClusterReader.RequestFailedException e -> e.isForbidden();
            case KubernetesClientException e -> e.getCode() == HttpURLConnection.HTTP_FORBIDDEN;
            default -> false;
        };
    }

    private Optional<String> explain(RawApiClient api, String topic, Query query) {
        ObjectSource cluster = ObjectSource.of(api::download);
        return switch (topic) {
            case "pod" ->
                Diagnosis.diagnosePod(
                        withNamespacedEvents(api, query),
                        api::download,
                        requireNameParameter(query, "namespace"),
                        requireNameParameter(query, "name"));
            case "node" -> Diagnosis.diagnoseNode(cluster, requireNameParameter(query, "name"));
            case "claim" ->
                Diagnosis.diagnosePvc(
                        withNamespacedEvents(api, query),
                        requireNameParameter(query, "namespace"),
                        requireNameParameter(query, "name"));
            case "schedule" ->
                SchedulingExplanation.explain(
                        requireNameParameter(query, "namespace"),
                        requireNameParameter(query, "name"),
                        schedulerConfiguration(),
                        api::download);
            case "autoscaler" ->
                explainHpa(requireNameParameter(query, "namespace"), requireNameParameter(query, "name"));
            case "davit-autoscaler" ->
                explainAutoscaler(requireNameParameter(query, "namespace"), requireNameParameter(query, "name"));
            case "connection" ->
                Optional.of(Connections.read(cluster)
                        .trace(
                                query.firstValue("from"),
                                query.firstValue("to"),
                                requireNameParameter(query, "namespace"),
                                query.firstValue("protocol"))
                        .toString());
            default -> throw Statuses.pathNotFound();
        };
    }

    /**
     * Returns a source that only lists Events in the requested namespace, because many users cannot list them
     * cluster-wide.
     */
    private static ObjectSource withNamespacedEvents(RawApiClient api, Query query) {
        Kind<Event> events = Kind.of(Event.class);
        String eventsPath = events.path(requireNameParameter(query, "namespace"));
        return ObjectSource.of(path -> api.download(path.equals(events.path(null)) ? eventsPath : path));
    }

    /** Returns a validated name parameter, which is safe to use in a URL path. */
    private static String requireNameParameter(Query query, String parameter) {
        String name = query.firstValue(parameter);
        if (!DNS_NAME_PATTERN.matcher(name).matches()) {
            throw ApiException.badRequest(parameter + " must be a DNS name, not " + Json.quote(name));
        }
        return name;
    }

    private SchedulerConfiguration schedulerConfiguration() {
        return schedulerConfigFile == null
                ? SchedulerConfiguration.defaults(Scheduler.DEFAULT_SCHEDULER_NAME)
                : SchedulerConfigReader.read(schedulerConfigFile);
    }

    private Optional<String> explainHpa(String namespace, String name) {
        try (OperatorClient client = new OperatorClient(clientConfig)) {
            return client.api()
                    .get(HorizontalPodAutoscaler.class, namespace, name)
                    .map(new DecisionDryRun(client.api(), HpaSettings.DEFAULT, Instant.now())::explain);
        }
    }

    private Optional<String> explainAutoscaler(String namespace, String name) {
        try (OperatorClient client = new OperatorClient(clientConfig)) {
            return client.api()
                    .get(Autoscaler.class, namespace, name)
                    .map(new AutoscalerDryRun(client.api(), HpaSettings.DEFAULT, Instant.now())::explain);
        }
    }

    private static JsonNode scanPolicies(RawApiClient api, boolean builtIn) {
        ClusterReader cluster = (path, accept) -> PolicyScanCommand.requireOkBody(api.get(path, accept));
        PolicySet policies = builtIn
                ? new PolicySelection().compile(BuiltInPolicies.DEFAULT_POLICIES)
                : new PolicySet(installedPolicies(cluster), List.of(), Clock.systemUTC());
        ScanReports reports = new ScanReports(SCAN_LIMITS, Instant.now());
        ClusterScan.run(policies, builtIn ? AdmissionScope.DEFAULT : AdmissionScope.API_SERVER, cluster, reports);
        long found = reports.resultCounts().entrySet().stream()
                .filter(each -> each.getKey().status() != ScanReports.Status.pass)
                .mapToLong(Map.Entry::getValue)
                .sum();
        ObjectNode response = Json.object()
                .put("leftOut", found - reports.listedResults().size())
                .put("policies", policies.validatingConstraints().size())
                .put("objects", reports.objectCount());
        reports.skippedResources().values().forEach(response.putArray("missed")::add);
        ArrayNode findings = response.putArray("findings");
        reports.listedResults()
                .forEach(each -> findings.addObject()
                        .put("policy", each.policy())
                        .put("status", each.status().name())
                        .put("message", each.message())
                        .set("object", each.object()));
        return response;
    }

    private static List<Manifest> installedPolicies(ClusterReader cluster) {
        List<Manifest> all = new ArrayList<>();
        collectManifests(cluster, "validatingadmissionpolicies", PolicyObjects.VALIDATING_KIND, all);
        collectManifests(
                cluster,
                "validatingadmissionpolicybindings",
                PolicyObjects.VALIDATING_KIND + PolicyObjects.BINDING_KIND_SUFFIX,
                all);
        return all;
    }

    private static void collectManifests(
            ClusterReader cluster, String resource, String kind, List<Manifest> manifests) {
        for (JsonNode item : cluster.get("/apis/" + POLICY_API_VERSION + "/" + resource, "application/json")
                .path("items")) {
            // The API server evaluates these policies, and it ignores the annotations of the webhook service.
            ((ObjectNode) item).withObjectProperty("metadata").remove("annotations");
            manifests.add(new Manifest(
                    resource,
                    1,
                    ((ObjectNode) item).put("apiVersion", POLICY_API_VERSION).put("kind", kind)));
        }
    }
}
