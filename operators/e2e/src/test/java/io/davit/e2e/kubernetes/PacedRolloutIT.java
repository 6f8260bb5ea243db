package io.davit.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.davit.e2e.Checkout;
import io.davit.e2e.Guide;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Upgrades the operator of {@code davit new} with Helm while it keeps being killed. Each release is another build,
 * with another pod template.
 */
@Tag("e2e")
class PacedRolloutIT {

    private static final int PAGES = 20;
    private static final int LIMIT = 3;
    private static final String GOOD_IMAGE = "nginx:1.29";
    private static final String BAD_IMAGE = "registry.invalid/nginx:2";
    private static final String SOURCES = "src/main/java/com/example/webpages/";
    private static final String OPERATOR = SOURCES + "WebPages.java";
    private static final String SECRET = "io.fabric8.kubernetes.api.model.Secret";
    private static final String OPERATOR_PODS = "--namespace operators --selector app.kubernetes.io/instance=web-pages";

    private final Random random = new Random(Long.getLong("davit.rollout.seed", 1));
    private Node node;
    private WebPagesProject project;
    private Instant nextKill = Instant.MIN;
    private int kills;

    @BeforeEach
    void install(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path cluster, @TempDir Path temp) throws Exception {
        node = new Node(cluster);
        project = WebPagesProject.create(temp);
        project.terminal().run("rm -r src/test");
        project.edit(SOURCES + "WebPage.java", "String html", "String html, int replicas");
        project.edit(
                OPERATOR,
                "class WebPages \\{",
                "$0 @io.davit.operator.Related io.davit.operator.Ref<%s> tls(WebPage page) { return io.davit.operator.Ref.to(name(page)); }"
                        .formatted(SECRET));
        project.edit(OPERATOR, ", ConfigMap html", "$0, @io.davit.operator.RestartOnChange " + SECRET + " tls");
        project.edit(
                OPERATOR,
                "(new DeploymentBuilder\\(\\))(.withNewSpec\\(\\))",
                "$1.withNewMetadata().withLabels(page.getMetadata().getLabels()).endMetadata()$2.withReplicas(page.getSpec().replicas())");
        project.edit(OPERATOR, "\\.addNewContainer", ".withTerminationGracePeriodSeconds(1L)$0");
        node.start(System.getProperty("kubernetes.newest"));

        upgrade("1", GOOD_IMAGE);
        node.run("kubectl create namespace shop");
        issueCertificates(PAGES, "first");
        node.apply(IntStream.rangeClosed(1, PAGES)
                .mapToObj(
                        "{apiVersion: example.com/v1, kind: WebPage, metadata: {name: page-%02d, namespace: shop}, spec: {html: Ahoy, replicas: 1}}"
                                ::formatted)
                .collect(Collectors.joining("\n---\n")));
        node.run("kubectl wait webpages --all --namespace shop --for condition=Ready --timeout 10m");
    }

    @AfterEach
    void stop() throws Exception {
        node.stop();
    }

    @Test
    void badReleaseBreaksFewResourcesAndGoodOneReachesAll() throws Exception {
        node.run("kubectl label webpage page-20 page-19 page-18 --namespace shop davit.io/rollout-order=first");

        upgrade("2", BAD_IMAGE);
        killOperatorUntil(
                () -> assertThat(reasons("UpdatePending")).hasSize(PAGES).containsOnly("RolloutHalted"));
        keepTheFleetBusy();
        int killsAtHalt = kills;
        killOperatorUntil(() -> assertThat(kills).isGreaterThan(killsAtHalt + 1));
        assertThat(changedDeployments()).containsExactly("page-18", "page-19", "page-20");
        assertThat(reasons("Ready")).filteredOn("Reconciled"::equals).hasSize(PAGES - LIMIT);
        assertThat(node.run(Checkout.DAVIT_COMMAND + " explain webpage/page-01 --namespace shop"))
                .contains("0 of 20 resources are up to date", "17 waiting", "davit.io/rollout=skip");

        Map<String, String> pods = podsByPage();
        node.run("helm rollback web-pages --namespace operators");
        killOperatorUntil(this::assertSettled);
        assertThat(changedDeployments())
                .as("the renewed and the rolled back")
                .containsExactly("page-01", "page-02", "page-18", "page-19", "page-20");
        assertThat(podsByPage()).containsAllEntriesOf(new TreeMap<>(pods).subMap("page-03", "page-18"));

        upgrade("3", GOOD_IMAGE);
        killOperatorUntil(() -> assertThat(releases()).filteredOn("3"::equals).hasSizeGreaterThan(PAGES / 2));
        node.run(Guide.readPage("runbook-upgrade.md").commandContaining("UpdatePending"));
        assertThat(reasons("UpdatePending")).as("after the runbook's wait").isEmpty();
        killOperatorUntil(() -> {
            assertThat(releases()).hasSize(PAGES).containsOnly("3");
            assertSettled();
        });
        assertThat(podsByPage())
                .hasSize(PAGES)
                .allSatisfy((page, pod) -> assertThat(pod).isNotEqualTo(pods.get(page)));
        assertThat(new IncidentCollector(node).forbiddenRequests()).isEmpty();
        System.out.println("The operator was killed " + kills + " times.");
    }

    /** Does what machines do all day: relabels, renews certificates, scales, and drains the pods of a node. */
    private void keepTheFleetBusy() throws Exception {
        node.run("kubectl label webpages --all --namespace shop helm.sh/chart=pages-1.0.1");
        issueCertificates(2, "renewed");

        killOperatorUntil(() -> assertThat(items("webpages").limit(PAGES - LIMIT))
                .allMatch(page -> page.path("status").toString().contains("waits with it")));
        node.run("kubectl patch webpage page-03 --namespace shop --type merge --patch 'spec: {replicas: 2}'");
        String drained = podsByPage().get("page-04");
        node.run("kubectl label pod --namespace shop " + drained + " drained=true");
        node.run("kubectl drain node --pod-selector drained=true && kubectl uncordon node");
        killOperatorUntil(() -> {
            assertThat(node.get("deployment page-03 --namespace shop")
                            .at("/status/readyReplicas")
                            .asInt(0))
                    .isEqualTo(2);
            assertThat(podsByPage().get("page-04")).isNotNull().isNotEqualTo(drained);
        });
    }

    private void issueCertificates(int pages, String value) throws Exception {
        node.apply(IntStream.rangeClosed(1, pages)
                .mapToObj(page ->
                        "{apiVersion: v1, kind: Secret, metadata: {name: page-%02d, namespace: shop}, stringData: {tls.crt: %s-certificate}}"
                                .formatted(page, value))
                .collect(Collectors.joining("\n---\n")));
    }

    private void upgrade(String release, String image) throws Exception {
        project.edit(
                OPERATOR,
                "withImage.*",
                "withImage(\"%s\").addNewEnv().withName(\"RELEASE\").withValue(\"%s\").endEnv()"
                        .formatted(image, release));
        project.edit("pom.xml", "(?m)^  <version>.*", "  <version>%s.0.0</version>".formatted(release));
        project.terminal().run("rm -rf target");
        project.buildFor(node);
        project.install(node, """
                pacedRollouts: true
                javaOptions: -XX:MaxRAMPercentage=50 -XX:TieredStopAtLevel=1
                configuration:
                  davit.operator:
                    max-concurrent-disruptions: %d
                    rollout: {min-ready-time: 3s, progress-deadline: 60s}
                    leader-election: {lease-duration: 8s, renew-deadline: 6s, retry-period: 1s}
                """.formatted(LIMIT));
        nextKill = Instant.now().plusMillis(random.nextInt(8000));
    }

    /** The pod is deleted too, so that the kubelet's backoff does not slow the test down. */
    private void killOperatorUntil(ThrowingRunnable goal) {
        await().atMost(Duration.ofMinutes(15))
                .pollInterval(Duration.ofSeconds(2))
                .pollInSameThread()
                .untilAsserted(() -> {
                    if (Instant.now().isAfter(nextKill)) {
                        node.run(node.killContainersCommand(OPERATOR_PODS) + "kubectl delete pods --force "
                                + OPERATOR_PODS);
                        node.run("kubectl rollout status deployment/web-pages --namespace operators --timeout 5m");
                        kills++;
                        nextKill = Instant.now().plusMillis(10_000 + random.nextInt(30_000));
                    }
                    List<String> phases = phases();
                    if (Collections.frequency(phases, "UPDATING") + Collections.frequency(phases, "FAILED") > LIMIT) {
                        throw new IllegalStateException("too many resources are being updated: " + phases);
                    }
                    goal.run();
                });
    }

    private void assertSettled() throws Exception {
        assertThat(phases()).hasSize(PAGES).containsOnly("SETTLED");
        assertThat(reasons("Ready")).hasSize(PAGES).containsOnly("Reconciled");
        assertThat(reasons("UpdatePending")).isEmpty();
    }

    private List<String> releases() throws Exception {
        return items("deployments")
                .map(each ->
                        each.at("/spec/template/spec/containers/0/env/0/value").asString())
                .toList();
    }

    private List<String> phases() throws Exception {
        return items("webpages")
                .map(page -> page.at("/metadata/annotations")
                        .path("webpages.example.com/rollout-state")
                        .asString("{}"))
                .map(state -> JsonMapper.shared().readTree(state).path("phase").asString(""))
                .toList();
    }

    private List<String> reasons(String type) throws Exception {
        return items("webpages")
                .flatMap(page -> page.at("/status/conditions").valueStream())
                .filter(condition -> condition.path("type").asString().equals(type))
                .map(condition -> condition.path("reason").asString())
                .toList();
    }

    /** A Deployment's revision counts every template that it has had. */
    private List<String> changedDeployments() throws Exception {
        return items("deployments")
                .filter(each -> !each.at("/metadata/annotations/deployment.kubernetes.io~1revision")
                        .asString()
                        .equals("1"))
                .map(each -> each.at("/metadata/name").asString())
                .toList();
    }

    private Map<String, String> podsByPage() throws Exception {
        return items("pods")
                .filter(pod -> !pod.path("metadata").has("deletionTimestamp"))
                .map(pod -> pod.at("/metadata/name").asString())
                .collect(Collectors.toMap(
                        name -> name.substring(0, "page-01".length()),
                        name -> name,
                        (one, other) -> one + " " + other));
    }

    private Stream<JsonNode> items(String type) throws Exception {
        return node.get(type + " --namespace shop").path("items").valueStream();
    }
}
