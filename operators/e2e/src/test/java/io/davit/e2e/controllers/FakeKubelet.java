package io.davit.e2e.controllers;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.http.HttpResponse;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reports the status of pods as a kubelet would, but only when told to. Times lie in the past, so that no backoff delays a controller. */
final class FakeKubelet {

    /** Pods of this image run, but never become ready. */
    static final String BROKEN_IMAGE = "broken";

    static final String PAST_TIMESTAMP = "2020-01-01T00:00:00Z";

    private static final AtomicInteger POD_IP_COUNTER = new AtomicInteger();

    private final NamespaceCache namespace;

    FakeKubelet(NamespaceCache namespace) {
        this.namespace = namespace;
    }

    /** Starts pending pods, makes running ones available, and removes terminating ones. Returns whether there were any. */
    boolean sync() {
        List<ObjectNode> pods = namespace.snapshot().pods().stream()
                .filter(FakeKubelet::needsSync)
                .toList();
        for (ObjectNode pod : pods) {
            if (Json.isTerminating(pod)) {
                remove(pod);
            } else {
                reportStatus(pod, !isBroken(pod), PAST_TIMESTAMP);
            }
        }
        return !pods.isEmpty();
    }

    private static boolean needsSync(JsonNode pod) {
        if (Json.isTerminating(pod)) {
            return pod.at("/metadata/deletionGracePeriodSeconds").asInt(0) > 0;
        }
        return isActive(pod)
                && !(Json.textAt(pod, "/status/conditions/0/lastTransitionTime").equals(PAST_TIMESTAMP)
                        && Json.textAt(pod, "/status/conditions/0/status").equals(isBroken(pod) ? "False" : "True"));
    }

    static boolean isActive(JsonNode pod) {
        return !Json.isTerminating(pod) && List.of("Pending", "Running").contains(Json.textAt(pod, "/status/phase"));
    }

    private static boolean isBroken(JsonNode pod) {
        return Json.textAt(pod, "/spec/containers/0/image").startsWith(BROKEN_IMAGE);
    }

    void failReadinessProbe(JsonNode pod) {
        reportStatus(pod, false, PAST_TIMESTAMP);
    }

    /** The pod is ready, but not yet available if its owner has {@code minReadySeconds}. */
    void passReadinessProbe(JsonNode pod) {
        reportStatus(pod, true, Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
    }

    private void reportStatus(JsonNode pod, boolean ready, String since) {
        if (!pod.path("spec").has("nodeName")) {
            ObjectNode binding = Json.parseFormatted(
                    "{'metadata': {'name': '%s'}, 'target': {'name': '%s'}}", Json.name(pod), Snapshot.nodeName(pod));
            send("POST", pod, "/binding", binding);
        }
        ObjectNode status = podStatus("Running", ready, since);
        if (!pod.path("status").has("podIP")) {
            // Only the controllers read this address, which is in the range for benchmarks. Nothing connects to it.
            int number = POD_IP_COUNTER.incrementAndGet();
            String address = "198.18.%d.%d".formatted(number / 250 % 250, number % 250 + 1);
            status.setAll(Json.parseFormatted("{'podIP': '%s', 'podIPs': [{'ip': '%s'}]}", address, address));
        }
        send("PATCH", pod, "/status", Json.parseFormatted("{'status': %s}", status));
    }

    void terminatePod(JsonNode pod, int code) {
        ObjectNode status = podStatus(code == 0 ? "Succeeded" : "Failed", false, PAST_TIMESTAMP);
        status.putArray("containerStatuses")
                .add(Json.parseFormatted(
                        "{'name': 'app', 'image': 'app', 'imageID': '', 'ready': false, 'restartCount': 0,"
                                + " 'state': {'terminated': {'exitCode': %d, 'finishedAt': '%s'}}}",
                        code, PAST_TIMESTAMP));
        send("PATCH", pod, "/status", Json.parseFormatted("{'status': %s}", status));
    }

    private void remove(JsonNode pod) {
        if (pod.path("metadata").has("finalizers")) {
            terminatePod(pod, 143);
        }
        String uid = Json.textAt(pod, "/metadata/uid");
        send("DELETE", pod, "", Json.parseFormatted("{'gracePeriodSeconds': 0, 'preconditions': {'uid': '%s'}}", uid));
    }

    private static ObjectNode podStatus(String phase, boolean ready, String since) {
        return Json.parseFormatted(
                "{'phase': '%s', 'conditions': [{'type': 'Ready', 'status': '%s', 'lastTransitionTime': '%s'}]}",
                phase, ready ? "True" : "False", since);
    }

    /** A controller may have deleted the pod meanwhile. */
    private void send(String method, JsonNode pod, String subresource, ObjectNode body) {
        HttpResponse<String> response = namespace.send(method, Kind.Pod, "/" + Json.name(pod) + subresource, body);
        assertThat(response.code()).as(response.body()).isIn(200, 201, 404, 409);
    }
}
