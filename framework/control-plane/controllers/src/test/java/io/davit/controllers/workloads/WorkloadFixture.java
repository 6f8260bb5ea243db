package io.davit.controllers.workloads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.davit.controllers.ControlPlane;
import io.davit.operator.controller.Controller;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.test.RunningDavit;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;

/** A new namespace with controllers but no kubelet: the test reports the status of pods. Manifests and patches are YAML. */
public final class WorkloadFixture implements AutoCloseable {

    private static final AtomicInteger NAMESPACE_COUNTER = new AtomicInteger();
    private static final String PAST_TIMESTAMP = "2020-01-01T00:00:00Z";

    private final RunningDavit davit;
    private final KubernetesClient client;
    private final String namespace = "test-" + NAMESPACE_COUNTER.incrementAndGet();
    private @Nullable ControlPlane controllers;

    public WorkloadFixture(RunningDavit davit) {
        this.davit = davit;
        this.client = davit.client();
        create("{apiVersion: v1, kind: Namespace, metadata: {name: " + namespace + "}}");
        create("{apiVersion: v1, kind: ServiceAccount, metadata: {name: default}}");
    }

    public void start(Controller... controllersToStart) {
        controllers = ControlPlane.start(davit.config("admin"), List.of(controllersToStart));
    }

    public void start(OperatorClock clock, Controller controller) {
        controllers = ControlPlane.start(davit.config("admin"), List.of(controller), clock);
    }

    public KubernetesClient client() {
        return client;
    }

    public HasMetadata create(String manifest) {
        HasMetadata object = client.getKubernetesSerialization().unmarshal("---\n" + manifest);
        return client.resource(object).inNamespace(namespace).create();
    }

    public void patch(HasMetadata object, String patch) {
        client.resource(object).patch(PatchContext.of(PatchType.JSON_MERGE), yamlToJson(patch));
    }

    private String yamlToJson(String yaml) {
        var serialization = client.getKubernetesSerialization();
        return serialization.asJson(serialization.unmarshal("---\n" + yaml, Object.class));
    }

    /** By name. */
    public <T extends HasMetadata> List<T> list(Class<T> kind) {
        return client.resources(kind).inNamespace(namespace).list().getItems().stream()
                .sorted(Comparator.comparing(each -> each.getMetadata().getName()))
                .toList();
    }

    public <T extends HasMetadata> T getSingle(Class<T> kind) {
        return list(kind).getFirst();
    }

    /** The pods that have neither finished nor been deleted. */
    public List<Pod> activePods() {
        return list(Pod.class).stream()
                .filter(pod -> !pod.isMarkedForDeletion() && !PodStates.isTerminal(pod))
                .toList();
    }

    public List<Pod> awaitActivePods(int count) {
        return await().pollDelay(Duration.ZERO)
                .atMost(Duration.ofSeconds(30))
                .until(this::activePods, pods -> pods.size() == count);
    }

    /** Waits until the assertion holds and the controllers are idle. */
    public void eventually(ThrowingRunnable assertion) {
        await().pollDelay(Duration.ZERO).atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            assertThat(controllers != null && controllers.isIdle()).isTrue();
            assertion.run();
        });
    }

    public void markReady(Pod pod) {
        patchStatus(pod, "Running", "True", "");
    }

    public void markExited(Pod pod, int code) {
        patchStatus(pod, code == 0 ? "Succeeded" : "Failed", "False", """
                , containerStatuses: [{name: app, image: app, imageID: '', ready: false, restartCount: 0,
                  state: {terminated: {exitCode: %d, finishedAt: '%s'}}}]""".formatted(code, PAST_TIMESTAMP));
    }

    public void patchStatus(Pod pod, String phase, String ready, String extraStatusYaml) {
        String patch = "{status: {phase: %s, conditions: [{type: Ready, status: '%s', lastTransitionTime: '%s'}]%s}}"
                .formatted(phase, ready, PAST_TIMESTAMP, extraStatusYaml);
        client.resource(pod).subresource("status").patch(PatchContext.of(PatchType.JSON_MERGE), yamlToJson(patch));
    }

    /** Completes the termination of a pod. */
    public void forceDelete(Pod pod) {
        client.resource(pod).withGracePeriod(0).delete();
    }

    @Override
    public void close() {
        if (controllers != null) {
            controllers.close();
        }
    }
}
