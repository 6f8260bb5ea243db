package io.davit.e2e.controllers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.davit.e2e.RunningCommand;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Workloads that kube-controller-manager has rolled out on Davit's API server. Davit's controllers must take them over as they are.
 *
 * @param originalDependents the names, by UID, of the pods, ReplicaSets and ControllerRevisions
 */
record ControllerHandover(Map<String, String> originalDependents) {

    private static final String NAMESPACE = "takeover";
    private static final List<Kind> WORKLOAD_KINDS = List.of(Kind.Deployment, Kind.StatefulSet, Kind.DaemonSet);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Has fields that the two serialize differently: defaults, quantities, empty objects and escaped characters. */
    private static final String WORKLOAD_TEMPLATE = """
            {'metadata': {'name': '%1$s'}, 'spec': {'selector': {'matchLabels': {'app': '%1$s'}}, 'template': {
              'metadata': {'labels': {'app': '%1$s'}, 'annotations': {'note': '<a> & b'}},
              'spec': {'nodeName': 'node-a1', 'serviceAccountName': 'default', 'nodeSelector': {},
                'volumes': [{'name': 'a', 'emptyDir': {}}, {'name': 'b', 'configMap': {'name': 'b'}}],
                'containers': [{'name': 'app', 'image': 'app', 'args': [], 'resources': {'requests': {'cpu': 0.5, 'memory': '1.5Gi'}},
                  'env': [{'name': 'A', 'value': ''}, {'name': 'B', 'valueFrom': {'fieldRef': {'fieldPath': 'spec.nodeName'}}}],
                  'readinessProbe': {'httpGet': {'port': 8080}}}]}}}}
            """;

    /** Leaves the nodes and workloads in Davit's data directory. */
    static ControllerHandover prepare(ControlPlanes planes) throws IOException, InterruptedException {
        try (RunningCommand _ = planes.startDavitWithoutWorkloadControllers();
                RunningCommand _ = planes.startControllerManager();
                ApiServerClient davit = new ApiServerClient(planes.davitKubeconfig())) {
            ScenarioGenerator.nodes().forEach(davit::createNode);
            NamespaceCache namespace = davit.createNamespace(NAMESPACE);
            for (Kind kind : WORKLOAD_KINDS) {
                davit.sendOrFail("POST", kind.path(NAMESPACE), Json.parseFormatted(WORKLOAD_TEMPLATE, kind.plural()));
            }
            await().atMost(TIMEOUT).until(() -> namespace.list(Kind.Pod).size() == WORKLOAD_KINDS.size());
            new FakeKubelet(namespace).sync();
            await().atMost(TIMEOUT).until(() -> isRolledOut(namespace, 1));
            return new ControllerHandover(dependentNamesByUid(namespace));
        }
    }

    void verify(ApiServerClient davit) {
        NamespaceCache namespace = davit.namespace(NAMESPACE);
        // The new generation shows when Davit's controllers have reconciled a workload.
        for (Kind kind : WORKLOAD_KINDS) {
            davit.sendOrFail(
                    "PATCH",
                    kind.path(NAMESPACE) + "/" + kind.plural(),
                    Json.parseFormatted("{'spec': {'revisionHistoryLimit': 5}}"));
        }
        await().atMost(TIMEOUT).untilAsserted(() -> {
            assertThat(dependentNamesByUid(namespace)).isEqualTo(originalDependents);
            assertThat(isRolledOut(namespace, 2)).isTrue();
        });
    }

    private static boolean isRolledOut(NamespaceCache namespace, int generation) {
        return WORKLOAD_KINDS.stream()
                .allMatch(kind -> namespace.list(kind).stream()
                        .map(workload -> workload.path("status"))
                        .anyMatch(status -> status.path("observedGeneration").asInt(0) == generation
                                && status.path(kind == Kind.DaemonSet ? "updatedNumberScheduled" : "updatedReplicas")
                                                .asInt(0)
                                        == 1
                                && status.path(kind == Kind.DaemonSet ? "numberAvailable" : "availableReplicas")
                                                .asInt(0)
                                        == 1));
    }

    private static Map<String, String> dependentNamesByUid(NamespaceCache namespace) {
        return Stream.of(Kind.Pod, Kind.ReplicaSet, Kind.ControllerRevision)
                .<ObjectNode>flatMap(kind -> namespace.list(kind).stream())
                .filter(object -> !Json.isTerminating(object))
                .collect(Collectors.toMap(object -> Json.textAt(object, "/metadata/uid"), Json::name));
    }
}
