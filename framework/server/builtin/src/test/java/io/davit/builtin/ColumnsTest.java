package io.davit.builtin;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.kinds.table.RowCondition;
import io.davit.kinds.table.TablePrinter;
import io.davit.kinds.table.TablePrinters;
import io.davit.model.GroupVersionResource;
import io.davit.model.json.Json;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

class ColumnsTest {

    private static final BuiltInKinds KINDS = BuiltInKinds.load();
    private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");
    private static final String METADATA_YAML = "metadata: {name: x, creationTimestamp: '2026-03-01T11:55:00Z'}\n";

    private final YAMLMapper yamlMapper = new YAMLMapper();

    @Test
    void definesExpectedColumnsForEveryBuiltInResource() throws Exception {
        try (InputStream in = ColumnsTest.class.getResourceAsStream("table-columns.yaml")) {
            Map<String, JsonNode> expected = new java.util.TreeMap<>();
            yamlMapper.readTree(in).properties().forEach(e -> expected.put(e.getKey(), e.getValue()));
            assertThat(expected).hasSizeGreaterThan(50);
            expected.forEach((resource, columns) -> {
                List<String> want = new ArrayList<>();
                columns.forEach(c -> want.add(c.path("name").asString() + " "
                        + c.path("type").asString() + " " + c.path("format").asString("") + " "
                        + c.path("priority").asInt()));
                String[] parts = resource.split("/");
                assertThat(tablePrinter(parts[0].equals("core") ? "" : parts[0], parts[1], parts[2])
                                .columns())
                        .as(resource)
                        .extracting(c -> c.name() + " " + c.type() + " " + c.format() + " " + c.priority())
                        .containsExactlyElementsOf(want);
            });
        }
    }

    @Test
    void printsDefaultCellsForEmptyObject() {
        assertThat(printCells("", "configmaps", "{}")).isEqualTo("[\"\",0,\"<unknown>\"]");
        assertThat(printCells("", "secrets", "{}")).isEqualTo("[\"\",\"\",0,\"<unknown>\"]");
        assertThat(printCells("", "limitranges", "{}")).isEqualTo("[\"\",\"0001-01-01T00:00:00Z\"]");
        assertThat(printCells("", "pods", "{}")).startsWith("[\"\",\"0/0\",\"\",\"0\",\"<unknown>\"");
    }

    @Test
    void sortsFlowSchemasByPrecedence() {
        TablePrinter printer = tablePrinter("flowcontrol.apiserver.k8s.io", "v1", "flowschemas");
        var order = Objects.requireNonNull(printer.rowComparator());
        assertThat(java.util.stream.Stream.of(flowSchema("b", 9), flowSchema("a", 10), flowSchema("a", 9))
                        .sorted(order)
                        .map(each -> each.path("metadata").path("name").asString()
                                + each.path("spec").path("matchingPrecedence").asInt()))
                .containsExactly("a9", "b9", "a10");
    }

    private static ObjectNode flowSchema(String name, int precedence) {
        return Json.parseObject("{\"metadata\":{\"name\":\"%s\"},\"spec\":{\"matchingPrecedence\":%d}}"
                .formatted(name, precedence)
                .getBytes(java.nio.charset.StandardCharsets.UTF_8));
    }

    @Test
    void printsThePhaseOfAPod() {
        assertThat(singleContainerPodCells("status: {phase: Pending}")).isEqualTo("0/1 Pending 0");
        assertThat(singleContainerPodCells("status: {phase: Failed, reason: Evicted}"))
                .isEqualTo("0/1 Evicted 0");
        assertThat(singleContainerPodCells("""
                status:
                  phase: Pending
                  conditions: [{type: PodScheduled, status: 'False', reason: SchedulingGated}]
                """)).isEqualTo("0/1 SchedulingGated 0");
    }

    @Test
    void printsContainerStates() {
        assertThat(
                        singleContainerPodCells(
                                "status: {phase: Running, containerStatuses: [{name: a, ready: true, restartCount: 2, state: {running: {}}}]}"))
                .isEqualTo("1/1 Running 2");
        assertThat(singleContainerPodCells("""
                status:
                  phase: Running
                  containerStatuses:
                  - {name: a, restartCount: 5, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {finishedAt: '2026-03-01T11:50:00Z'}}}
                """)).isEqualTo("0/1 CrashLoopBackOff 5 (10m ago)");
        assertThat(
                        singleContainerPodCells(
                                "status: {phase: Failed, containerStatuses: [{name: a, state: {terminated: {exitCode: 137, signal: 9}}}]}"))
                .isEqualTo("0/1 Signal:9 0");
    }

    @Test
    void doesNotPrintCompletedWhileAnotherContainerIsRunning() {
        String statuses = """
                  containerStatuses:
                  - {name: a, state: {terminated: {exitCode: 0, reason: Completed}}}
                  - {name: b, ready: true, state: {running: {}}}
                """;
        assertThat(singleContainerPodCells(
                        "status:\n  phase: Running\n  conditions: [{type: Ready, status: 'True'}]\n" + statuses))
                .isEqualTo("1/1 Running 0");
        assertThat(singleContainerPodCells("status:\n  phase: Running\n" + statuses))
                .isEqualTo("1/1 NotReady 0");
    }

    @Test
    void printsInitContainerProgress() {
        String spec =
                "spec: {initContainers: [{name: i}, {name: j}, {name: s, restartPolicy: Always}], containers: [{name: a}]}\n";
        assertThat(podCells(spec + """
                status:
                  phase: Pending
                  initContainerStatuses:
                  - {name: i, restartCount: 1, state: {terminated: {exitCode: 0}}}
                  - {name: j, restartCount: 3, state: {waiting: {reason: PodInitializing}}}
                """)).isEqualTo("0/2 Init:1/3 4");
        assertThat(podCells(spec + """
                status:
                  phase: Pending
                  initContainerStatuses: [{name: i, state: {terminated: {exitCode: 2}}}]
                """)).isEqualTo("0/2 Init:ExitCode:2 0");
        assertThat(podCells(spec + """
                status:
                  phase: Pending
                  initContainerStatuses: [{name: i, state: {waiting: {reason: ImagePullBackOff}}}]
                """)).isEqualTo("0/2 Init:ImagePullBackOff 0");
    }

    @Test
    void includesSidecarsInReadyAndRestartCounts() {
        assertThat(podCells("""
                spec: {initContainers: [{name: i}, {name: s, restartPolicy: Always}], containers: [{name: a}]}
                status:
                  phase: Running
                  initContainerStatuses:
                  - {name: i, restartCount: 7, state: {terminated: {exitCode: 0}}}
                  - {name: s, restartCount: 3, started: true, ready: true, state: {running: {}}}
                  containerStatuses: [{name: a, restartCount: 1, ready: true, state: {running: {}}}]
                """)).isEqualTo("2/2 Running 4");
    }

    @Test
    void printsStatusOfTerminatingPod() {
        String deleted = "metadata: {name: x, deletionTimestamp: '2026-03-01T12:00:00Z'}\n";
        assertThat(podCells(deleted + "status: {phase: Running}")).isEqualTo("0/0 Terminating 0");
        assertThat(podCells(deleted + "status: {phase: Succeeded}")).isEqualTo("0/0 Succeeded 0");
        assertThat(podCells(deleted + "status: {phase: Running, reason: NodeLost}"))
                .isEqualTo("0/0 Unknown 0");
    }

    @Test
    void addsCompletedRowConditionForFinishedPod() {
        TablePrinter pods = tablePrinter("", "v1", "pods");
        assertThat(pods.conditions(parseYaml("status: {phase: Failed}")))
                .containsExactly(new RowCondition("Completed", "True", "Failed", "The pod failed."));
        assertThat(pods.conditions(parseYaml("status: {phase: Running}"))).isEmpty();
    }

    @Test
    void printsServiceAddresses() {
        assertThat(serviceCells(
                        "{type: ClusterIP, clusterIPs: [10.0.0.7], ports: [{port: 80, protocol: TCP}], selector: {b: c, a: b}}",
                        "{}"))
                .isEqualTo("[\"x\",\"ClusterIP\",\"10.0.0.7\",\"<none>\",\"80/TCP\",\"5m\",\"a=b,b=c\"]");
        assertThat(serviceCells(
                        "{type: NodePort, clusterIPs: [10.0.0.7], externalIPs: [1.1.1.1, 2.2.2.2], ports: [{port: 80, nodePort: 30001, protocol: TCP}]}",
                        "{}"))
                .isEqualTo("[\"x\",\"NodePort\",\"10.0.0.7\",\"1.1.1.1,2.2.2.2\",\"80:30001/TCP\",\"5m\",\"<none>\"]");
        assertThat(serviceCells("{type: LoadBalancer}", "{}")).contains("\"<pending>\"");
        assertThat(serviceCells(
                        "{type: LoadBalancer, externalIPs: [1.1.1.1]}",
                        "{loadBalancer: {ingress: [{hostname: z}, {ip: 9.9.9.9}]}}"))
                .contains("\"9.9.9.9,z,1.1.1.1\"");
        assertThat(serviceCells("{type: ExternalName, externalName: db.example.com}", "{}"))
                .isEqualTo("[\"x\",\"ExternalName\",\"<none>\",\"db.example.com\",\"<none>\",\"5m\",\"<none>\"]");
    }

    @Test
    void truncatesEndpointAddressList() {
        assertThat(printCells("", "endpoints", METADATA_YAML + """
                subsets:
                - addresses: [{ip: 1.1.1.1}, {ip: '::2'}]
                  ports: [{port: 80}, {port: 81}]
                """))
                .isEqualTo("[\"x\",\"1.1.1.1:80,[::2]:80,1.1.1.1:81 + 1 more...\",\"5m\"]");
        assertThat(printCells("", "endpoints", METADATA_YAML)).contains("<none>");
        assertThat(printCells(
                        "discovery.k8s.io",
                        "endpointslices",
                        METADATA_YAML + "addressType: IPv4\nports: [{name: a}, {port: 8}, {}]"))
                .isEqualTo("[\"x\",\"IPv4\",\"a,8,*\",\"<unset>\",\"5m\"]");
    }

    @Test
    void printsHostsOfIngresses() {
        assertThat(
                        printCells(
                                "networking.k8s.io",
                                "ingresses",
                                METADATA_YAML
                                        + "spec: {tls: [{}], ingressClassName: n, rules: [{host: a}, {host: b}, {host: c}, {host: d}, {host: e}]}"))
                .isEqualTo("[\"x\",\"n\",\"a,b,c + 2 more...\",\"\",\"80, 443\",\"5m\"]");
        assertThat(printCells("networking.k8s.io", "ingresses", METADATA_YAML + "spec: {rules: [{}]}"))
                .isEqualTo("[\"x\",\"<none>\",\"*\",\"\",\"80\",\"5m\"]");
    }

    @Test
    void printsWorkloads() {
        assertThat(printCells("apps", "deployments", METADATA_YAML + """
                spec:
                  replicas: 3
                  selector: {matchLabels: {app: web}, matchExpressions: [{key: a, operator: NotIn, values: [z, b]}, {key: q, operator: DoesNotExist}]}
                  template: {spec: {containers: [{name: a, image: i}, {name: b, image: j}]}}
                status: {readyReplicas: 2, updatedReplicas: 1}
                """))
                .isEqualTo("[\"x\",\"2/3\",1,0,\"5m\",\"a,b\",\"i,j\",\"a notin (b,z),app=web,!q\"]");
        assertThat(printCells(
                        "apps",
                        "controllerrevisions",
                        METADATA_YAML.replace(
                                        "}",
                                        ", ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, controller: true}]}")
                                + "revision: 7"))
                .isEqualTo("[\"x\",\"statefulset.apps/db\",7,\"5m\"]");
    }

    @Test
    void printsJobs() {
        assertThat(jobCells("spec: {parallelism: 4}\nstatus: {startTime: '2026-03-01T11:58:30Z'}"))
                .startsWith("[\"x\",\"Running\",\"0/1 of 4\",\"90s\",\"5m\"");
        assertThat(jobCells("""
                spec: {completions: 2}
                status:
                  succeeded: 2
                  startTime: '2026-03-01T11:00:00Z'
                  completionTime: '2026-03-01T11:03:05Z'
                  conditions: [{type: Complete, status: 'True'}]
                """)).startsWith("[\"x\",\"Complete\",\"2/2\",\"3m5s\",\"5m\"");
        assertThat(jobCells(
                        "status: {conditions: [{type: Suspended, status: 'True'}, {type: Failed, status: 'False'}]}"))
                .startsWith("[\"x\",\"Suspended\",\"0/1\",\"\"");
        assertThat(
                        printCells(
                                "batch",
                                "cronjobs",
                                METADATA_YAML
                                        + "spec: {schedule: '@daily'}\nstatus: {active: [{}], lastScheduleTime: '2026-03-01T09:00:00Z'}"))
                .startsWith("[\"x\",\"@daily\",\"<none>\",\"<unset>\",1,\"3h\",\"5m\"");
    }

    @Test
    void printsTargetsOfAutoscalers() {
        assertThat(printCells("autoscaling", "horizontalpodautoscalers", METADATA_YAML + """
                spec:
                  minReplicas: 2
                  maxReplicas: 9
                  scaleTargetRef: {kind: Deployment, name: web}
                  metrics:
                  - {type: Resource, resource: {name: cpu, target: {averageUtilization: 70}}}
                  - {type: External, external: {target: {averageValue: 5}}}
                  - {type: Pods, pods: {target: {averageValue: 1k}}}
                status: {currentReplicas: 4, currentMetrics: [{resource: {name: cpu, current: {averageUtilization: 81}}}]}
                """))
                .isEqualTo(
                        "[\"x\",\"Deployment/web\",\"cpu: 81%/70%, <unknown>/5 (avg) + 1 more...\",\"2\",9,4,\"5m\"]");
    }

    @Test
    void printsPersistentVolumesPvcsAndStorageClasses() {
        assertThat(printCells("", "persistentvolumes", METADATA_YAML + """
                spec: {capacity: {storage: 5Gi}, accessModes: [ReadOnlyMany, ReadWriteOnce], claimRef: {namespace: n, name: c}, persistentVolumeReclaimPolicy: Retain, volumeMode: Block}
                status: {phase: Bound}
                """))
                .isEqualTo(
                        "[\"x\",\"5Gi\",\"RWO,ROX\",\"Retain\",\"Bound\",\"n/c\",\"\",\"<unset>\",\"\",\"5m\",\"Block\"]");
        assertThat(printCells(
                        "",
                        "persistentvolumeclaims",
                        METADATA_YAML
                                + "spec: {storageClassName: s}\nstatus: {phase: Pending, capacity: {storage: 1Gi}}"))
                .isEqualTo("[\"x\",\"Pending\",\"\",\"\",\"\",\"s\",\"<unset>\",\"5m\",\"<unset>\"]");
        assertThat(printCells(
                        "storage.k8s.io",
                        "storageclasses",
                        METADATA_YAML.replace(
                                        "}", ", annotations: {storageclass.kubernetes.io/is-default-class: 'true'}}")
                                + "provisioner: p"))
                .isEqualTo("[\"x (default)\",\"p\",\"Delete\",\"Immediate\",false,\"5m\"]");
    }

    @Test
    void printsCoreAndEventsV1EventsIdentically() {
        String core =
                "{metadata: {name: e}, involvedObject: {kind: Pod, name: p}, reason: R, type: Normal, message: ' m ', source: {component: c, host: h}, lastTimestamp: '2026-03-01T11:59:00Z', count: 3}";
        String other =
                "{metadata: {name: e}, regarding: {kind: Pod, name: p}, reason: R, type: Normal, note: ' m ', deprecatedSource: {component: c, host: h}, deprecatedLastTimestamp: '2026-03-01T11:59:00Z', deprecatedCount: 3}";
        assertThat(printCells("", "events", core))
                .isEqualTo("[\"60s\",\"Normal\",\"R\",\"pod/p\",\"\",\"c, h\",\"m\",\"<unknown>\",3,\"e\"]")
                .isEqualTo(printCells("events.k8s.io", "events", other));
    }

    @Test
    void printsScaleSubresource() {
        assertThat(TablePrinters.scalePrinter()
                        .cells(parseYaml(METADATA_YAML + "spec: {replicas: 4}\nstatus: {replicas: 2}"), NOW))
                .hasToString("[\"x\",4,2,\"5m\"]");
    }

    private String singleContainerPodCells(String extraYaml) {
        return podCells("spec: {containers: [{name: a}]}\n" + extraYaml);
    }

    private String podCells(String text) {
        JsonNode row = Json.parse(printCells("", "pods", text));
        return row.get(1).asString() + " " + row.get(2).asString() + " "
                + row.get(3).asString();
    }

    private String serviceCells(String spec, String status) {
        return printCells("", "services", METADATA_YAML + "spec: " + spec + "\nstatus: " + status);
    }

    private String jobCells(String extraYaml) {
        return printCells("batch", "jobs", METADATA_YAML + extraYaml);
    }

    private String printCells(String group, String resource, String text) {
        return Json.text(tablePrinter(group, "v1", resource).cells(parseYaml(text), NOW));
    }

    private ObjectNode parseYaml(String text) {
        return (ObjectNode) yamlMapper.readTree(text);
    }

    private static TablePrinter tablePrinter(String group, String version, String resource) {
        GroupVersionResource desired = new GroupVersionResource(group, version, resource);
        return Objects.requireNonNull(KINDS.findResourceDefinition(desired), desired::toString)
                .tablePrinter();
    }
}
