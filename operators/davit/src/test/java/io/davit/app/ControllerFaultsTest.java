package io.davit.app;

import static io.davit.test.OptionalFault.RESTART_BETWEEN_CHANGES;
import static io.davit.test.OptionalFault.UNREADABLE_NEIGHBOR;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.app.up.flags.ControllerNames;
import io.davit.operator.controller.Controller;
import io.davit.test.ExploreFaults;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.Endpoints;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ReplicationController;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequest;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.flowcontrol.v1.FlowSchema;
import io.fabric8.kubernetes.api.model.networking.v1.ServiceCIDR;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.ContextConfiguration;

/** Each controller of {@code davit up} dies, is refused and hears late at each of its writes, and ends as it does without that. */
@OperatorTest
@ContextConfiguration(classes = WithControllers.Application.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("e2e")
class ControllerFaultsTest {

    /** Those that look into all namespaces run before others have left objects there. */
    private static final int EARLY_ORDER = 1;

    private static final int LAST_ORDER = Integer.MAX_VALUE;

    private static final String POD_SPEC = "containers: [{name: main, image: 'web:1'}]";
    private static final String POD_TEMPLATE = "template: {metadata: {labels: {app: web}}, spec: {" + POD_SPEC + "}}";
    private static final String SELECTOR_AND_TEMPLATE = "selector: {matchLabels: {app: web}}, " + POD_TEMPLATE;
    private static final String JOB_SPEC = "template: {spec: {restartPolicy: Never, " + POD_SPEC + "}}";
    private static final String PVC_SPEC = "accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}";
    private static final String READY_POD_STATUS =
            "{phase: Running, podIP: 10.244.0.1, conditions: [{type: Ready, status: 'True'}]}";
    private static final String KUBELET_CSR = """
            -----BEGIN CERTIFICATE REQUEST-----
            MIHtMIGTAgEAMDExFTATBgNVBAoMDHN5c3RlbTpub2RlczEYMBYGA1UEAwwPc3lz
            dGVtOm5vZGU6b25lMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEJ+QNaci3Djne
            4IUbnERNkyOwniVC7z/woEFbnE2tdwMM2hf3dxHWM+p6pB3Z8lKduRlMcJpj4gMO
            rPwkr2F6paAAMAoGCCqGSM49BAMCA0kAMEYCIQDUPiWWtIQmE9domXHCiLcidJaa
            9PbICzSxbWN0WYaA5gIhANO6BaNHfluFYWSRywqJ806/LBizP9AOpoYBTh138dO0
            -----END CERTIFICATE REQUEST-----
            """;

    @Autowired
    private TestCluster cluster;

    @BeforeAll
    static void awaitIdleCluster(TestCluster cluster) {
        cluster.awaitIdle();
    }

    @Test
    void everyControllerHasAFaultTest() {
        assertThat(Stream.of(ControllerFaultsTest.class.getDeclaredMethods())
                        .flatMap(method -> Stream.ofNullable(method.getAnnotation(WithControllers.class)))
                        .flatMap(running -> Stream.of(running.value())))
                .hasSameElementsAs(ControllerNames.availableControllers().stream()
                        .map(Controller::name)
                        .toList());
    }

    @Order(0)
    @ExploreFaults
    @WithControllers("namespace-controller")
    void deletesNamespaceContents() {
        Namespace doomed = (Namespace) apply("v1", "Namespace", cluster.namespace() + "-doomed", "");
        cluster.in(doomed.getMetadata().getName()).apply("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: content}");
        cluster.delete(doomed);
        cluster.awaitDeleted(doomed);
    }

    @Order(EARLY_ORDER)
    @ExploreFaults
    @WithControllers("garbage-collector-controller")
    void dependentsAreDeletedOrOrphaned(KubernetesClient client) {
        for (DeletionPropagation policy : DeletionPropagation.values()) {
            String name = policy.name().toLowerCase(Locale.ROOT);
            HasMetadata owner = apply("v1", "ConfigMap", name, "");
            cluster.apply("""
                    apiVersion: v1
                    kind: Secret
                    metadata:
                      name: %1$s
                      ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: %1$s, uid: %2$s, blockOwnerDeletion: true}]
                    """.formatted(name, owner.getMetadata().getUid()));
            cluster.awaitIdle();
            client.resource(owner).withPropagationPolicy(policy).delete();
            cluster.awaitDeleted(owner);
        }
        advanceUntil(Duration.ZERO, () -> cluster.list(Secret.class).size() == 1);
    }

    @Order(EARLY_ORDER)
    @ExploreFaults
    @WithControllers("resourcequota-controller")
    void quotaUsageIsCalculated() {
        HasMetadata counted = apply("v1", "ConfigMap", "counted", "");
        apply("v1", "ResourceQuota", "quota", "spec: {hard: {configmaps: 5}}");
        cluster.await(
                ResourceQuota.class,
                "quota",
                it -> new Quantity("1").equals(it.getStatus().getUsed().get("configmaps")));
        cluster.delete(counted);
        cluster.await(
                ResourceQuota.class,
                "quota",
                it -> new Quantity("0").equals(it.getStatus().getUsed().get("configmaps")));
    }

    @Order(EARLY_ORDER)
    @ExploreFaults(include = UNREADABLE_NEIGHBOR)
    @WithControllers({
        "persistentvolume-binder-controller",
        "persistentvolume-expander-controller",
        "persistentvolume-protection-controller",
        "persistentvolumeclaim-protection-controller"
    })
    void bindsAndReleasesPvc() {
        HasMetadata volume = apply(
                "v1",
                "PersistentVolume",
                "disk",
                "spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /data}}");
        cluster.await(
                PersistentVolume.class, "disk", it -> it.getStatus().getPhase().equals("Available"));
        HasMetadata claim = apply("v1", "PersistentVolumeClaim", "data", "spec: {" + PVC_SPEC + "}");
        cluster.await(
                PersistentVolumeClaim.class,
                "data",
                it -> it.getStatus().getPhase().equals("Bound"));
        cluster.delete(claim);
        cluster.await(
                PersistentVolume.class, "disk", it -> it.getStatus().getPhase().equals("Released"));
        cluster.delete(volume);
        cluster.awaitDeleted(volume);
    }

    @ExploreFaults
    @WithControllers({
        "serviceaccount-controller",
        "root-ca-certificate-publisher-controller",
        "serviceaccount-token-controller"
    })
    void defaultObjectsAreCreatedInANamespace() {
        cluster.await(ConfigMap.class, "kube-root-ca.crt");
        cluster.await(ServiceAccount.class, "default");
        cluster.apply(serviceAccountTokenSecret("default"));
        cluster.await(Secret.class, "token", it -> it.getData().containsKey("token"));
    }

    @ExploreFaults
    @WithControllers("clusterrole-aggregation-controller")
    void rolesAreAggregated() {
        cluster.apply("""
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRole
                metadata: {name: part, labels: {of: whole}}
                rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]
                """);
        apply(
                "rbac.authorization.k8s.io/v1",
                "ClusterRole",
                "whole",
                "aggregationRule: {clusterRoleSelectors: [{matchLabels: {of: whole}}]}");
        cluster.await(ClusterRole.class, "whole", it -> it.getRules().size() == 1);
    }

    @ExploreFaults
    @WithControllers("flowschema-status-controller")
    void marksFlowSchemaAsDangling() {
        apply(
                "flowcontrol.apiserver.k8s.io/v1",
                "FlowSchema",
                "lost",
                "spec: {priorityLevelConfiguration: {name: missing}}");
        cluster.await(
                FlowSchema.class,
                "lost",
                it -> it.getStatus().getConditions().getFirst().getStatus().equals("True"));
    }

    @ExploreFaults
    @WithControllers({
        "certificatesigningrequest-approving-controller",
        "certificatesigningrequest-signing-controller",
        "certificatesigningrequest-cleaner-controller"
    })
    void issuesKubeletCertificate() {
        HasMetadata request = apply(
                "certificates.k8s.io/v1",
                "CertificateSigningRequest",
                "kubelet",
                "spec: {signerName: kubernetes.io/kube-apiserver-client-kubelet, usages: [digital signature, client auth], request: %s}"
                        .formatted(
                                Base64.getEncoder().encodeToString(KUBELET_CSR.getBytes(StandardCharsets.US_ASCII))));
        cluster.await(
                CertificateSigningRequest.class, "kubelet", it -> it.getStatus().getCertificate() != null);
        cluster.advance(Duration.ofHours(2));
        cluster.awaitDeleted(request);
    }

    @ExploreFaults
    @WithControllers("deployment-controller")
    void rollsOutDeployment(KubernetesClient client) {
        for (String image : List.of("web:1", "web:2")) {
            apply("apps/v1", "Deployment", "web", "spec: {" + SELECTOR_AND_TEMPLATE.replace("web:1", image) + "}");
            advanceUntil(Duration.ZERO, () -> {
                // As the controller of ReplicaSets would.
                cluster.list(ReplicaSet.class)
                        .forEach(set -> setStatus(
                                client,
                                set,
                                "{observedGeneration: %d, replicas: %2$d, readyReplicas: %2$d, availableReplicas: %2$d}"
                                        .formatted(
                                                set.getMetadata().getGeneration(),
                                                set.getSpec().getReplicas())));
                Deployment web = cluster.get(Deployment.class, "web");
                return web.getMetadata().getGeneration().equals(web.getStatus().getObservedGeneration())
                        && Objects.equals(
                                web.getStatus().getReplicas(), web.getStatus().getUpdatedReplicas())
                        && web.getStatus().getConditions().stream()
                                .anyMatch(each -> "NewReplicaSetAvailable".equals(each.getReason()));
            });
        }
    }

    @ExploreFaults
    @WithControllers(value = "replicaset-controller", always = true)
    void replicaSetCreatesNoDuplicatePods() {
        apply("apps/v1", "ReplicaSet", "web", "spec: {replicas: 2, " + SELECTOR_AND_TEMPLATE + "}");
        cluster.await(ReplicaSet.class, "web", it -> it.getStatus().getReplicas() == 2);
    }

    @ExploreFaults
    @WithControllers("replicationcontroller-controller")
    void scalesDownReplicationController() {
        for (int replicas : List.of(2, 1)) {
            apply("v1", "ReplicationController", "web", "spec: {replicas: " + replicas + ", " + POD_TEMPLATE + "}");
            cluster.await(
                    ReplicationController.class, "web", it -> it.getStatus().getReplicas() == replicas);
        }
    }

    @ExploreFaults
    @WithControllers("statefulset-controller")
    void startsStatefulSetPodsInOrder(KubernetesClient client) {
        apply(
                "apps/v1",
                "StatefulSet",
                "db",
                "spec: {replicas: 2, volumeClaimTemplates: [{metadata: {name: data}, spec: {" + PVC_SPEC + "}}], "
                        + SELECTOR_AND_TEMPLATE + "}");
        setStatus(client, cluster.await(Pod.class, "db-0"), READY_POD_STATUS);
        cluster.await(StatefulSet.class, "db", it -> it.getStatus().getReplicas() == 2);
    }

    @ExploreFaults(include = UNREADABLE_NEIGHBOR)
    @WithControllers("daemonset-controller")
    void createsOneDaemonSetPodPerNode(KubernetesClient client) {
        createReadyNode(client);
        apply("apps/v1", "DaemonSet", "agent", "spec: {" + SELECTOR_AND_TEMPLATE + "}");
        cluster.await(DaemonSet.class, "agent", it -> it.getStatus().getCurrentNumberScheduled() == 1);
    }

    @ExploreFaults
    @WithControllers("job-controller")
    void countsSucceededJobPodOnce(KubernetesClient client) {
        apply("batch/v1", "Job", "once", "spec: {" + JOB_SPEC + "}");
        cluster.await(Job.class, "once", it -> it.getStatus().getActive() == 1);
        setStatus(client, cluster.list(Pod.class).getFirst(), "{phase: Succeeded}");
        cluster.await(Job.class, "once", it -> it.getStatus().getCompletionTime() != null);
    }

    @ExploreFaults
    @WithControllers(value = "job-controller", always = true)
    void countsDeletedPodOnceAfterJobDeadline() {
        apply("batch/v1", "Job", "late", "spec: {activeDeadlineSeconds: 600, " + JOB_SPEC + "}");
        cluster.await(Job.class, "late", it -> Objects.equals(it.getStatus().getActive(), 1));
        advanceUntil(Duration.ofMinutes(11), () -> cluster.list(Pod.class).isEmpty());
        cluster.await(Job.class, "late", it -> Objects.equals(it.getStatus().getFailed(), 1));
    }

    @ExploreFaults
    @WithControllers("ttl-after-finished-controller")
    void deletesFinishedJobAfterTtl() {
        apply("batch/v1", "Job", "once", "spec: {ttlSecondsAfterFinished: 600, " + JOB_SPEC + "}");
        cluster.simulateReady(Job.class, "once");
        advanceUntil(
                Duration.ofMinutes(6),
                () -> cluster.find(Job.class, "once")
                        .map(HasMetadata::isMarkedForDeletion)
                        .orElse(true));
    }

    @ExploreFaults
    @WithControllers("cronjob-controller")
    void cronJobCreatesSingleJob() {
        apply(
                "batch/v1",
                "CronJob",
                "daily",
                "spec: {schedule: '@daily', concurrencyPolicy: Forbid, jobTemplate: {spec: {" + JOB_SPEC + "}}}");
        cluster.advance(Duration.ofDays(1));
        cluster.await(CronJob.class, "daily", it -> it.getStatus().getLastScheduleTime() != null);
    }

    @ExploreFaults
    @WithControllers({"endpoints-controller", "endpointslice-controller"})
    void endpointsAreCreatedForAService(KubernetesClient client) {
        createReadyNode(client);
        setStatus(client, applyPod("nodeName: one"), READY_POD_STATUS);
        apply("v1", "Service", "web", "spec: {selector: {app: web}, ports: [{port: 80}]}");
        cluster.await(Endpoints.class, "web", it -> it.getSubsets().size() == 1);
        advanceUntil(Duration.ZERO, () -> !cluster.list(EndpointSlice.class).isEmpty());
    }

    @ExploreFaults
    @WithControllers("endpointslice-mirroring-controller")
    void endpointsAreMirrored() {
        apply("v1", "Service", "outside", "spec: {ports: [{port: 80}]}");
        apply("v1", "Endpoints", "outside", "subsets: [{addresses: [{ip: 192.0.2.1}], ports: [{port: 80}]}]");
        advanceUntil(Duration.ZERO, () -> !cluster.list(EndpointSlice.class).isEmpty());
    }

    @ExploreFaults
    @WithControllers("disruption-controller")
    void computesAllowedDisruptionsForPdb(KubernetesClient client) {
        setStatus(client, applyPod(""), READY_POD_STATUS);
        apply(
                "policy/v1",
                "PodDisruptionBudget",
                "web",
                "spec: {minAvailable: 0, selector: {matchLabels: {app: web}}}");
        cluster.await(PodDisruptionBudget.class, "web", it -> it.getStatus().getDisruptionsAllowed() == 1);
    }

    @ExploreFaults
    @WithControllers({"ephemeral-volume-controller", "resourceclaim-controller"})
    void ephemeralPvcsAndResourceClaimsAreCreatedForAPod() {
        apply(
                "resource.k8s.io/v1",
                "ResourceClaimTemplate",
                "gpu",
                "spec: {spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu}}]}}}");
        applyPod(
                "resourceClaims: [{name: gpu, resourceClaimTemplateName: gpu}], volumes: [{name: scratch, ephemeral: {volumeClaimTemplate: {spec: {"
                        + PVC_SPEC + "}}}}]");
        cluster.await(PersistentVolumeClaim.class, "web-scratch");
        cluster.await(
                Pod.class,
                "web",
                it -> it.getStatus().getResourceClaimStatuses().size() == 1);
    }

    @ExploreFaults
    @WithControllers({"node-lifecycle-controller", "ttl-controller"})
    void taintsUnresponsiveNode(KubernetesClient client) {
        createReadyNode(client);
        cluster.await(
                Node.class, "one", it -> it.getMetadata().getAnnotations().containsKey("node.alpha.kubernetes.io/ttl"));
        advanceUntil(
                Duration.ofSeconds(30),
                () -> cluster.get(Node.class, "one").getSpec().getTaints().stream()
                        .anyMatch(taint -> taint.getEffect().equals("NoSchedule")));
    }

    @ExploreFaults
    @WithControllers("taint-eviction-controller")
    void evictsPodsOnNoExecuteTaint() {
        apply("v1", "Node", "one", "spec: {taints: [{key: broken, effect: NoExecute}]}");
        applyPod("nodeName: one");
        cluster.await(Pod.class, "web", HasMetadata::isMarkedForDeletion);
    }

    @ExploreFaults
    @WithControllers({"pod-garbage-collector-controller", "persistentvolume-attach-detach-controller"})
    void deletesPodsAndVolumeAttachmentsOfMissingNode() {
        HasMetadata attachment = apply(
                "storage.k8s.io/v1",
                "VolumeAttachment",
                "disk",
                "spec: {attacher: example.com, nodeName: lost, source: {persistentVolumeName: disk}}");
        cluster.awaitDeleted(attachment);
        applyPod("nodeName: lost");
        advanceUntil(Duration.ofSeconds(30), () -> cluster.list(Pod.class).isEmpty());
    }

    @ExploreFaults
    @WithControllers("volumeattributesclass-protection-controller")
    void allowsDeletionOfUnusedVolumeAttributesClass() {
        HasMetadata gold = apply(
                "storage.k8s.io/v1",
                "VolumeAttributesClass",
                "gold",
                "driverName: example.com\nparameters: {iops: '500'}");
        cluster.delete(gold);
        cluster.awaitDeleted(gold);
    }

    @ExploreFaults
    @WithControllers("device-taint-eviction-controller")
    void evictsPodWithTaintedDevice(KubernetesClient client) {
        HasMetadata pod = applyPod("nodeName: one, resourceClaims: [{name: gpu, resourceClaimName: gpu}]");
        setStatus(
                client,
                apply(
                        "resource.k8s.io/v1",
                        "ResourceClaim",
                        "gpu",
                        "spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu}}]}}"),
                "{allocation: {devices: {results: [{request: gpu, driver: example.com, pool: one, device: gpu}]}},"
                        + " reservedFor: [{resource: pods, name: web, uid: %s}]}"
                                .formatted(pod.getMetadata().getUid()));
        apply(
                "resource.k8s.io/v1",
                "ResourceSlice",
                "gpus",
                "spec: {driver: example.com, nodeName: one, pool: {name: one, generation: 1, resourceSliceCount: 1},"
                        + " devices: [{name: gpu, taints: [{key: broken, effect: NoExecute, timeAdded: '2020-01-01T00:00:00Z'}]}]}");
        cluster.await(Pod.class, "web", HasMetadata::isMarkedForDeletion);
    }

    @ExploreFaults
    @WithControllers("service-cidr-controller")
    void marksServiceCidrReady() {
        apply("networking.k8s.io/v1", "ServiceCIDR", "extra", "spec: {cidrs: [10.1.0.0/24]}");
        cluster.await(
                ServiceCIDR.class, "extra", it -> it.getStatus().getConditions().size() == 1);
        cluster.delete(cluster.get(ServiceCIDR.class, "extra"));
        advanceUntil(
                Duration.ofSeconds(10),
                () -> cluster.find(ServiceCIDR.class, "extra").isEmpty());
    }

    @ExploreFaults
    @WithControllers({"bootstrap-signer-controller", "token-cleaner-controller"})
    void signsClusterInfoUntilBootstrapTokenExpires() {
        cluster.in("kube-public")
                .apply("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: cluster-info}\ndata: {kubeconfig: content}");
        String token = """
                apiVersion: v1
                kind: Secret
                type: bootstrap.kubernetes.io/token
                metadata: {name: bootstrap-token-abcdef}
                stringData: {token-id: abcdef, token-secret: 0123456789abcdef, usage-bootstrap-signing: "true", expiration: "%s"}
                """;
        cluster.in("kube-system").apply(token.formatted("2999-01-01T00:00:00Z"));
        cluster.in("kube-public")
                .await(ConfigMap.class, "cluster-info", it -> it.getData().size() == 2);
        cluster.in("kube-system").apply(token.formatted("2020-01-01T00:00:00Z"));
        cluster.in("kube-public")
                .await(ConfigMap.class, "cluster-info", it -> it.getData().size() == 1);
        advanceUntil(
                Duration.ZERO,
                () -> cluster.in("kube-system")
                        .find(Secret.class, "bootstrap-token-abcdef")
                        .isEmpty());
    }

    @ExploreFaults(include = UNREADABLE_NEIGHBOR)
    @WithControllers("scheduler")
    void bindsUnschedulablePodOnceNodeIsReady(KubernetesClient client) {
        applyPod("");
        cluster.await(
                Pod.class,
                "web",
                it -> it.getStatus().getConditions().getFirst().getReason().equals("Unschedulable"));
        createReadyNode(client);
        cluster.await(Pod.class, "web", it -> it.getSpec().getNodeName().equals("one"));
    }

    @ExploreFaults(
            atWrites = false,
            include = {UNREADABLE_NEIGHBOR, RESTART_BETWEEN_CHANGES},
            ignore = "status.conditions")
    @WithControllers("horizontal-pod-autoscaler-controller")
    void hpaAppliesChangedMaxReplicas() {
        apply("apps/v1", "Deployment", "web", "spec: {replicas: 5, " + SELECTOR_AND_TEMPLATE + "}");
        for (int max : List.of(4, 3)) {
            apply(
                    "autoscaling/v2",
                    "HorizontalPodAutoscaler",
                    "web",
                    "spec: {maxReplicas: " + max
                            + ", scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}");
            advanceUntil(
                    Duration.ofSeconds(15),
                    () -> cluster.get(Deployment.class, "web").getSpec().getReplicas() == max);
        }
        advanceUntil(
                Duration.ofSeconds(15),
                () -> Objects.equals(
                        cluster.get(HorizontalPodAutoscaler.class, "web")
                                .getStatus()
                                .getCurrentReplicas(),
                        3));
    }

    @ExploreFaults
    @WithControllers("horizontal-pod-autoscaler-controller")
    void hpaScalesDownToMaxReplicas() {
        apply("apps/v1", "Deployment", "web", "spec: {replicas: 5, " + SELECTOR_AND_TEMPLATE + "}");
        apply(
                "autoscaling/v2",
                "HorizontalPodAutoscaler",
                "web",
                "spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}");
        cluster.await(Deployment.class, "web", it -> it.getSpec().getReplicas() == 3);
        cluster.await(HorizontalPodAutoscaler.class, "web", it -> it.getStatus().getLastScaleTime() != null);
        // The conditions of the look that scaled last only until the next one.
        cluster.awaitIdle();
        cluster.advance(Duration.ofMinutes(1));
        cluster.await(
                HorizontalPodAutoscaler.class,
                "web",
                it -> Objects.equals(it.getStatus().getCurrentReplicas(), 3));
    }

    /** It moves the clock by years. */
    @Order(LAST_ORDER)
    @ExploreFaults
    @WithControllers("legacy-serviceaccount-token-cleaner-controller")
    void invalidatesUnusedLegacyToken() {
        cluster.in("kube-system").apply("""
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: kube-apiserver-legacy-service-account-token-tracking}
                data: {since: "2020-01-01"}
                """);
        apply("v1", "ServiceAccount", "old", "secrets: [{name: token}]");
        cluster.apply(serviceAccountTokenSecret("old"));
        cluster.awaitIdle();
        cluster.advance(Duration.ofDays(370));
        cluster.await(
                Secret.class,
                "token",
                it -> it.getMetadata().getLabels().containsKey("kubernetes.io/legacy-token-invalid-since"));
    }

    /** Lets the controllers come to rest and moves the clock by a step, until something holds. */
    private void advanceUntil(Duration step, BooleanSupplier condition) {
        for (int steps = 0; steps < 200; steps++) {
            cluster.awaitIdle();
            if (condition.getAsBoolean()) {
                return;
            }
            cluster.advance(step.plusSeconds(1));
        }
        throw new AssertionError("the controllers rest before they are done");
    }

    private HasMetadata apply(String apiVersion, String kind, String name, String rest) {
        return cluster.apply(
                "apiVersion: %s%nkind: %s%nmetadata: {name: %s}%n%s%n".formatted(apiVersion, kind, name, rest));
    }

    private HasMetadata applyPod(String extraSpec) {
        return cluster.apply("apiVersion: v1%nkind: Pod%nmetadata: {name: web, labels: {app: web}}%nspec: {%s, %s}%n"
                .formatted(POD_SPEC, extraSpec));
    }

    /** Ready, and without the taint that it gets when it is made. */
    private void createReadyNode(KubernetesClient client) {
        HasMetadata node = apply("v1", "Node", "one", "");
        setStatus(client, node, "{allocatable: {pods: '10'}, conditions: [{type: Ready, status: 'True'}]}");
        client.resource(node).patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"taints\":null}}");
    }

    private static String serviceAccountTokenSecret(String account) {
        return """
                apiVersion: v1
                kind: Secret
                type: kubernetes.io/service-account-token
                metadata: {name: token, annotations: {kubernetes.io/service-account.name: %s}}
                """.formatted(account);
    }

    private static void setStatus(KubernetesClient client, HasMetadata object, String yaml) {
        KubernetesSerialization json = client.getKubernetesSerialization();
        client.resource(object)
                .subresource("status")
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        json.asJson(json.unmarshal("status: " + yaml, Map.class)));
    }
}
