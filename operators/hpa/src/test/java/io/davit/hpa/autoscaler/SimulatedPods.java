package io.davit.hpa.autoscaler;

import io.davit.hpa.decision.Metrics;
import io.davit.hpa.decision.Sample;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.autoscaling.v2.CrossVersionObjectReference;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricIdentifier;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The pods of a workload, which share its load once they are ready, and use a lot of CPU until then. */
final class SimulatedPods implements Metrics {

    /** The load at which a pod is at its target. */
    static final int CAPACITY = 100;

    private static final int SAMPLE_WINDOW_SECONDS = 30;

    private record Member(String name, Instant started, Instant readyAt) {}

    private final List<Member> members = new ArrayList<>();
    private int created;
    private Instant now = Instant.EPOCH;

    int load;
    int quota = Integer.MAX_VALUE;
    boolean areMetricsDown;
    boolean isFirstUnmeasured;

    void advance(Instant time, int replicas, int startupSeconds) {
        now = time;
        while (members.size() > Math.min(replicas, quota)) {
            members.removeLast();
        }
        while (members.size() < Math.min(replicas, quota)) {
            members.add(new Member("web-" + created++, now, now.plusSeconds(startupSeconds)));
        }
    }

    /** Replaces the newest pods with ones that stay unready for a while. */
    void crash(int count, int seconds) {
        int size = members.size();
        advance(now, Math.max(0, size - count), 0);
        advance(now, size, seconds);
    }

    int readyFor(int seconds) {
        return (int) members.stream().filter(each -> isReadyFor(each, seconds)).count();
    }

    private boolean isReadyFor(Member member, int seconds) {
        return !now.isBefore(member.readyAt().plusSeconds(seconds));
    }

    /** Also stands for a latency, which falls only when a new pod has warmed up. */
    int loadPerPod() {
        return load / Math.max(1, readyFor(60));
    }

    List<Pod> pods() {
        return members.stream().map(this::toPod).toList();
    }

    private Pod toPod(Member member) {
        boolean isReady = isReadyFor(member, 0);
        PodCondition ready = new PodCondition();
        ready.setType("Ready");
        ready.setStatus(isReady ? "True" : "False");
        ready.setLastTransitionTime((isReady ? member.readyAt() : member.started()).toString());
        Pod pod = new Pod("v1", "Pod", new ObjectMeta(), null, new PodStatus());
        pod.getMetadata().setName(member.name());
        pod.getStatus().setPhase("Running");
        pod.getStatus().setStartTime(member.started().toString());
        pod.getStatus().setConditions(List.of(ready));
        return pod;
    }

    @Override
    public Map<String, Sample> resourceMetric(
            String namespace, LabelSelector pods, String resource, @Nullable String container) throws MissingException {
        if (areMetricsDown) {
            throw new MissingException("metrics-server is down");
        }
        int usage = loadPerPod();
        return members.stream()
                .skip(isFirstUnmeasured ? 1 : 0)
                .collect(Collectors.toMap(
                        Member::name,
                        each -> new Sample(
                                isReadyFor(each, 0) ? usage : 9 * CAPACITY,
                                now,
                                Duration.ofSeconds(SAMPLE_WINDOW_SECONDS))));
    }

    @Override
    public Map<String, Sample> podsMetric(String namespace, LabelSelector pods, MetricIdentifier metric) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Sample objectMetric(String namespace, CrossVersionObjectReference object, MetricIdentifier metric) {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<Sample> externalMetric(String namespace, MetricIdentifier metric) {
        throw new UnsupportedOperationException();
    }
}
