package io.davit.admission.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.admission.application.WebhookInstallation.Replica;
import io.davit.admission.check.CheckedManifest;
import io.davit.admission.check.Finding;
import io.davit.admission.check.ManifestCheck;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.scan.ClusterScan;
import io.davit.admission.scan.ScanReports;
import io.davit.admission.verdict.Action;
import io.davit.admission.verdict.AdmissionScope;
import io.davit.admission.verdict.PolicyResources;
import io.davit.await.Await;
import io.davit.model.meta.Meta;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** Sends the same objects through admission, the service's reports, a scan and a check of files. */
@Tag("slow")
class AdmissionScopeTest {

    private static final List<String> BUILT_IN = List.of("image-tags", "memory-limits");

    private static final String POLICIES =
            """
            apiVersion: davit.io/v1
            kind: ValidatingPolicy
            metadata: {name: names}
            spec:
              matchConstraints:
                resourceRules: [{apiGroups: ["*"], apiVersions: [v1], operations: [CREATE], resources: [pods, leases]}]
              validations: [{expression: "!object.metadata.name.startsWith('bad')"}]
            ---
            apiVersion: davit.io/v1
            kind: ValidatingPolicy
            metadata: {name: limits, annotations: {davit.io/pod-templates: deployments}}
            spec:
              matchConstraints:
                resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
                namespaceSelector: {matchLabels: {env: prod}}
              validations: [{expression: "object.spec.containers.all(c, has(c.resources.limits))"}]
            ---
            apiVersion: davit.io/v1
            kind: ValidatingPolicy
            metadata: {name: admins, annotations: {davit.io/scan: "false"}}
            spec:
              matchConstraints:
                resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
              validations: [{expression: "'system:masters' in request.userInfo.groups"}]
            ---
            """ + Examples.policyExceptionYaml("legacy", "image-tags, memory-limits", "legacy", "", "2999-01-01");

    private static final String CONTEXT = """
            {apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {env: prod}}}
            ---
            {apiVersion: v1, kind: Namespace, metadata: {name: limited, labels: {env: prod}}}
            ---
            {apiVersion: v1, kind: Namespace, metadata: {name: legacy}}
            ---
            {apiVersion: v1, kind: Namespace, metadata: {name: cni, labels: {env: prod}}}
            ---
            {apiVersion: v1, kind: LimitRange, metadata: {name: defaults, namespace: limited},
             spec: {limits: [{type: Container, default: {memory: 1Gi}}]}}
            """;

    @Test
    void allPathsReachTheSameVerdicts(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("own"), POLICIES);
        List<Manifest> policies = PolicyResources.expand(
                Examples.policyManifests(BUILT_IN, Action.Deny, Map.of(), POLICIES), Action.Deny);
        List<Manifest> objects = Stream.of("shop", "limited", "legacy", "cni", "guard", "kube-system", "kube-public")
                .flatMap(AdmissionScopeTest::objectsIn)
                .toList();
        AdmissionScope scope = AdmissionScope.excluding(List.of("kube-system", "kube-node-lease", "cni", "guard"));
        try (AdmissionTestCluster cluster = AdmissionTestCluster.start();
                WebhookInstallation installation = new WebhookInstallation(cluster, "guard", "guard", "policies");
                ManifestCheck check = ManifestCheck.forCluster(scope)) {
            cluster.createOrFail(CONTEXT);
            objects.forEach(each -> cluster.createOrFail(each.object()));
            createHistory(cluster);
            Replica replica = installation.start(
                    "--davit.admission.directory=" + directory,
                    "--davit.admission.action=Deny",
                    "--davit.admission.ready.image-tags=true",
                    "--davit.admission.ready.memory-limits=true",
                    "--davit.webhook.excluded-namespaces=cni");
            BackgroundScan background = replica.context().getBean(BackgroundScan.class);
            AdmissionTestCluster.await(
                    "a report", () -> background.lastReports().isPresent());
            ScanReports scan = new ScanReports(ScanReports.Limits.NONE, Instant.EPOCH);
            ClusterScan.run(Examples.compile(policies), scope, cluster.reader(), scan);
            List<CheckedManifest> checked = check.check(
                    policies,
                    Stream.concat(AdmissionTestCluster.parseManifests(CONTEXT).stream(), objects.stream())
                            .toList());

            List<String> expected = List.of(
                    "Deployment limited/web: image-tags",
                    "Deployment shop/web: image-tags",
                    "Deployment shop/web: limits",
                    "Deployment shop/web: memory-limits",
                    "Pod kube-public/bad: names",
                    "Pod legacy/bad: names",
                    "Pod limited/bad: names",
                    "Pod shop/bad: limits",
                    "Pod shop/bad: memory-limits",
                    "Pod shop/bad: names");
            Await.atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> assertThat(objects.stream().flatMap(each -> denials(cluster, each)))
                            .hasSameElementsAs(expected));
            assertThat(failures(background.lastReports().orElseThrow())).hasSameElementsAs(expected);
            assertThat(failures(scan)).hasSameElementsAs(expected);
            assertThat(checked.stream()
                            .flatMap(each -> each.findings().stream()
                                    .filter(Finding::rejected)
                                    .map(finding -> each.manifest().title() + ": " + finding.policy())))
                    .hasSameElementsAs(expected);
        }
    }

    private static Stream<Manifest> objectsIn(String namespace) {
        return AdmissionTestCluster.parseManifests(
                """
                {apiVersion: v1, kind: Pod, metadata: {name: bad, namespace: %1$s}, spec: {containers: [{name: a, image: "a:1"}]}}
                ---
                {apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: bad, namespace: %1$s}}
                ---
                %2$s
                """.formatted(namespace, Examples.deployment(namespace, "web", "nginx")))
                .stream();
    }

    /** Creates the earlier revisions of a Deployment and a CronJob that have been repaired. */
    private static void createHistory(AdmissionTestCluster cluster) {
        ObjectNode replicaSet = Examples.deployment("shop", "earlier", "nginx").put("kind", "ReplicaSet");
        replicaSet.withObjectProperty("spec").put("replicas", 0);
        cluster.createOrFail(ownedBy(
                cluster.create(Examples.deployment("limited", "repaired", "nginx:1"))
                        .body(),
                replicaSet));

        String spec = "spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: '%s'}]}}}";
        String batch = "{apiVersion: batch/v1, kind: %s, metadata: {name: nightly, namespace: limited}, %s}";
        ObjectNode cronJob = AdmissionTestCluster.parseObject(
                batch.formatted("CronJob", "spec: {schedule: '@daily', jobTemplate: {" + spec.formatted("a:1") + "}}"));
        ObjectNode job = AdmissionTestCluster.parseObject(batch.formatted("Job", spec.formatted("a")));
        Meta.of(job).name("nightly-1");
        cluster.createOrFail(ownedBy(cluster.create(cronJob).body(), job));
        Meta.of(job).name("nightly-1/status");
        assertThat(cluster.patch(job, """
                {"status": {"startTime": "2026-01-01T00:00:00Z",
                 "conditions": [{"type": "FailureTarget", "status": "True"}, {"type": "Failed", "status": "True"}]}}""").message()).isEmpty();
    }

    private static ObjectNode ownedBy(ObjectNode owner, ObjectNode object) {
        Meta meta = Meta.of(owner);
        Meta.of(object).namespace(meta.namespace());
        object.withArray("/metadata/ownerReferences")
                .add(owner.deepCopy()
                        .retain("apiVersion", "kind")
                        .put("name", meta.name())
                        .put("uid", meta.uid())
                        .put("controller", true));
        return object;
    }

    /** Admission precedes the check whether the object already exists. */
    private static Stream<String> denials(AdmissionTestCluster cluster, Manifest manifest) {
        return Pattern.compile(" \\(([a-z-]+)\\)")
                .matcher(cluster.dryRun(manifest.object()).message())
                .results()
                .map(policy -> manifest.title() + ": " + policy.group(1));
    }

    private static Stream<String> failures(ScanReports reports) {
        return reports.listedResults().stream()
                .filter(each -> each.status() == ScanReports.Status.fail)
                .map(each -> Manifest.titleOf(each.object()) + ": " + each.policy());
    }
}
