package io.davit.hpa.prometheus;

import io.davit.hpa.decision.Metrics;
import io.davit.hpa.decision.Sample;
import io.davit.hpa.metrics.MetricsSource;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.CrossVersionObjectReference;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricIdentifier;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An autoscaler of the pods {@code web-0} and {@code web-1}, of which the first one runs here. */
final class HpaMetricsFixture {

    private static final Metrics FAILING_METRICS_APIS = new Metrics() {
        @Override
        public Map<String, Sample> resourceMetric(
                String namespace, LabelSelector pods, String resource, @Nullable String container) {
            throw new IllegalStateException("the cluster was asked");
        }

        @Override
        public Map<String, Sample> podsMetric(String namespace, LabelSelector pods, MetricIdentifier metric) {
            throw new IllegalStateException("the cluster was asked");
        }

        @Override
        public Sample objectMetric(String namespace, CrossVersionObjectReference object, MetricIdentifier metric) {
            throw new IllegalStateException("the cluster was asked");
        }

        @Override
        public List<Sample> externalMetric(String namespace, MetricIdentifier metric) {
            throw new IllegalStateException("the cluster was asked");
        }
    };

    private HpaMetricsFixture() {}

    static Metrics metrics(MetricsSource source, Map<String, String> annotations) {
        return metrics(source, annotations, "containerd://1");
    }

    static Metrics metrics(MetricsSource source, Map<String, String> annotations, String containerId) {
        return source.metricsFor(
                new HorizontalPodAutoscalerBuilder()
                        .withNewMetadata()
                        .withUid("u1")
                        .withAnnotations(annotations)
                        .endMetadata()
                        .build(),
                List.of(pod("web-0", "Running", containerId), pod("web-1", "Pending", "")),
                FAILING_METRICS_APIS);
    }

    private static Pod pod(String name, String phase, String containerId) {
        return new PodBuilder()
                .withNewMetadata()
                .withName(name)
                .withUid(name)
                .endMetadata()
                .withNewSpec()
                .endSpec()
                .withNewStatus()
                .withPhase(phase)
                .withPodIP("127.0.0.1")
                .addNewContainerStatus()
                .withContainerID(containerId)
                .endContainerStatus()
                .endStatus()
                .build();
    }
}
