package io.davit.crds.autoscaling;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.davit.operator.Reconciled;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.crd.generator.annotation.PrinterColumn;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.autoscaling.v2.ContainerResourceMetricSource;
import io.fabric8.kubernetes.api.model.autoscaling.v2.ExternalMetricSource;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerBehavior;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricStatus;
import io.fabric8.kubernetes.api.model.autoscaling.v2.ObjectMetricSource;
import io.fabric8.kubernetes.api.model.autoscaling.v2.PodsMetricSource;
import io.fabric8.kubernetes.api.model.autoscaling.v2.ResourceMetricSource;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Positive;
import jakarta.validation.constraints.PositiveOrZero;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

@JsonClassDescription(
        "Scales a workload on metrics, Prometheus queries, Kafka lag, Redis queues, HTTP endpoints and schedules, also to and from zero.")
@Group("davit.io")
@Version("v1")
@AdditionalPrinterColumn(name = "Active", jsonPath = ".status.conditions[?(@.type==\"Active\")].status")
@Reconciled
public class Autoscaler extends CustomResource<Autoscaler.Spec, Autoscaler.Status> implements Namespaced {

    @ValidationRule(value = "self.minReplicas <= self.maxReplicas", message = "minReplicas must not exceed maxReplicas")
    @ValidationRule(
            value = "has(self.metrics) || has(self.triggers) || has(self.schedules)",
            message = "specify metrics, triggers or schedules")
    public record Spec(
            @NotNull @JsonPropertyDescription("The workload in this namespace to scale.")
            ScaleTargetRef scaleTargetRef,

            @Default("1")
            @PositiveOrZero
            @PrinterColumn(name = "Min")
            @JsonPropertyDescription("The minimum replica count. With 0, an inactive workload is scaled to zero.")
            int minReplicas,

            @NotNull @Positive @PrinterColumn(name = "Max") @JsonPropertyDescription("The maximum replica count.")
            int maxReplicas,

            @Size(max = 16)
            @JsonPropertyDescription("Metrics from the Kubernetes metrics APIs, as in a HorizontalPodAutoscaler.")
            @Nullable
            List<Metric> metrics,

            @Size(max = 8)
            @JsonPropertyDescription(
                    "Metrics that the operator reads from Prometheus, Kafka, Redis, an HTTP endpoint or a custom source.")
            @Nullable
            List<Trigger> triggers,

            @Size(max = 32)
            @JsonPropertyDescription("Recurring time windows that raise the minimum replica count.")
            @Nullable
            List<Schedule> schedules,

            @JsonPropertyDescription("The stabilization windows and scaling policies, as in a HorizontalPodAutoscaler.")
            @Nullable
            HorizontalPodAutoscalerBehavior behavior,

            @Default("5m")
            @JsonPropertyDescription("How long the workload must be inactive before it is scaled to zero.")
            Duration cooldownPeriod,

            @JsonPropertyDescription("The replica count to provide while a metric or trigger fails.") @Nullable
            Fallback fallback,

            @Default("false")
            @JsonPropertyDescription(
                    "If true, no metrics are read, and the replica count stays or is set to pausedReplicas.")
            boolean paused,

            @PositiveOrZero @JsonPropertyDescription("The replica count while the Autoscaler is paused.") @Nullable
            Integer pausedReplicas,

            @Default("false")
            @JsonPropertyDescription(
                    "If true, the desired replica count is only reported. Another autoscaler may then manage the workload.")
            boolean recommendOnly,

            @Default("false")
            @JsonPropertyDescription("If true, pods that are starting and rollouts do not cause scaling.")
            boolean safeMode,

            @JsonPropertyDescription("The time between evaluations, from 1s to 1h. Defaults to 15s.") @Nullable
            Duration pollingInterval,

            @Positive
            @JsonPropertyDescription(
                    "The replica count to restore when the Autoscaler is deleted, if the workload has fewer.")
            @Nullable
            Integer replicasOnDeletion) {}

    public record ScaleTargetRef(
            @Default("apps/v1")
            @Size(max = 317)
            @Pattern(regexp = "([a-z0-9][-a-z0-9.]*/)?[a-z][a-z0-9]*")
            @JsonPropertyDescription("The API version of the workload.")
            String apiVersion,

            @Default("Deployment")
            @Size(max = 63)
            @Pattern(regexp = "[A-Z][A-Za-z0-9]*")
            @JsonPropertyDescription("The kind of the workload, which must have a scale subresource.")
            String kind,

            @NotNull
            @Size(max = 253)
            @Pattern(regexp = "[a-z0-9][-a-z0-9.]*")
            @PrinterColumn(name = "Target")
            @JsonPropertyDescription("The name of the workload.")
            String name,

            @Size(max = 63)
            @Pattern(regexp = "[a-z][-a-z0-9]*")
            @JsonPropertyDescription(
                    "The plural resource name of the kind. Defaults to the kind in lower case, followed by s.")
            @Nullable
            String resource) {}

    @ValidationRule(
            value =
                    "[has(self.resource), has(self.containerResource), has(self.pods), has(self.object), has(self.external)].filter(x, x).size() == 1",
            message = "specify exactly one of resource, containerResource, pods, object and external")
    public record Metric(
            @NotNull @JsonPropertyDescription("The type of the metric, which names the field that is set.")
            MetricType type,

            @JsonPropertyDescription("The CPU or memory usage of the pods.") @Nullable
            ResourceMetricSource resource,

            @JsonPropertyDescription("The CPU or memory usage of one container of each pod.") @Nullable
            ContainerResourceMetricSource containerResource,

            @JsonPropertyDescription("A custom metric of each pod.") @Nullable
            PodsMetricSource pods,

            @JsonPropertyDescription("A custom metric of one object.") @Nullable
            ObjectMetricSource object,

            @JsonPropertyDescription("A metric from external.metrics.k8s.io.") @Nullable
            ExternalMetricSource external,

            @JsonPropertyDescription(
                    "The value above which an Object or External metric activates the workload. Defaults to 0.")
            @Nullable
            Quantity activationThreshold) {}

    public enum MetricType {
        Resource,
        ContainerResource,
        Pods,
        Object,
        External
    }

    public record Schedule(
            @NotBlank
            @Size(max = 128)
            @JsonPropertyDescription("When the window opens, in cron format, such as \"0 8 * * 1-5\".")
            String start,

            @NotBlank
            @Size(max = 128)
            @JsonPropertyDescription("When the window closes, in cron format, such as \"0 18 * * 1-5\".")
            String end,

            @JsonPropertyDescription("The time zone of the window, such as Europe/Berlin. Defaults to UTC.")
            String timeZone,

            @NotNull @Positive @JsonPropertyDescription("The minimum replica count while the window is open.")
            int replicas) {

        /** Applies the default here, because one in the schema would change an atomic list, which GitOps tools report as drift. */
        public Schedule {
            timeZone = Objects.requireNonNullElse(timeZone, "UTC");
        }
    }

    public record Fallback(
            @NotNull
            @Positive
            @JsonPropertyDescription("The replica count to scale up to. A fallback never scales down.")
            int replicas,

            @Default("45s") @JsonPropertyDescription("How long metrics must fail before the fallback applies.")
            Duration after) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Status(
            @PrinterColumn(name = "Replicas")
            @JsonPropertyDescription("The replica count of the workload after the last evaluation.")
            @Nullable
            Integer currentReplicas,

            @PrinterColumn(name = "Desired")
            @JsonPropertyDescription("The replica count that the last evaluation chose or recommended.")
            @Nullable
            Integer desiredReplicas,

            @JsonPropertyDescription("The last time the Autoscaler changed the replica count.") @Nullable
            Instant lastScaleTime,

            @JsonPropertyDescription("The start of the cooldown period, if the workload is inactive.") @Nullable
            Instant inactiveSince,

            @JsonPropertyDescription("The time since which metrics or triggers have been failing.") @Nullable
            Instant failingSince,

            @JsonPropertyDescription(
                    "The values of spec.metrics, refreshed every five minutes and with any other change.")
            @Nullable
            List<MetricStatus> currentMetrics,

            @JsonPropertyDescription(
                    "The values of spec.triggers, refreshed every five minutes and with any other change.")
            @Nullable
            List<TriggerStatus> triggers,

            @JsonPropertyDescription("Recent recommendations, scaling actions and load, in an internal format.")
            @Nullable
            String history) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    public record TriggerStatus(
            @JsonPropertyDescription("The name of the trigger.")
            String name,

            @JsonPropertyDescription("The value as a decimal number, unless it is unavailable.") @Nullable
            String value,

            @JsonPropertyDescription("The reason why the value is unavailable or incomplete.") @Nullable
            String message,

            @JsonPropertyDescription(
                    "The most replicas that can share the load: the partition count of a Kafka trigger.")
            @Nullable
            Integer maxReplicas,

            @JsonPropertyDescription("The reason why the trigger activates the workload regardless of its value.")
            @Nullable
            String activeReason,

            @JsonPropertyDescription("What may be a mistake in the trigger, although its value is used.") @Nullable
            String warning) {

        /** Creates the status of a trigger whose load any number of replicas can share. */
        public TriggerStatus(String name, @Nullable String value, @Nullable String message) {
            this(name, value, message, null, null, null);
        }
    }
}
