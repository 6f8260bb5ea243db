package io.davit.admin.audit;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Checks for monitoring, alerting and logging. */
final class MonitoringChecks {

    private static final String GET_PROMETHEUS_RULES_COMMAND = "kubectl get prometheusrules -A";

    static final List<Check> CHECKS = List.of(
            new Check(
                    "monitoring",
                    "Cluster monitoring",
                    cluster -> AddOn.MONITORING.passIfRunning(
                            cluster,
                            Outcome.failed(
                                    "no Prometheus or other known metrics agent runs in the cluster",
                                    "helm install monitoring prometheus-community/kube-prometheus-stack -n monitoring --create-namespace"))),
            new Check(
                    "alerts",
                    "Alerts on key metrics",
                    cluster -> checkAlerts(cluster, "key metrics such as errors and latency", "")),
            new Check(
                    "logs",
                    "Collected logs",
                    cluster -> AddOn.LOG_COLLECTOR.passIfRunning(
                            cluster,
                            Outcome.failed(
                                    "no known log collector runs in the cluster, so logs are lost with their pods",
                                    "helm install fluent-bit fluent/fluent-bit -n logging --create-namespace"))),
            new Check(
                    "control-plane-health",
                    "Control plane health is monitored",
                    cluster -> checkAlerts(cluster, "the API server or etcd", "apiserver", "etcd")),
            new Check(
                    "resource-alerts",
                    "Alerts on resource usage",
                    cluster -> checkAlerts(cluster, "CPU or memory usage", "cpu", "memory")),
            new Check(
                    "tracing",
                    "Distributed tracing",
                    cluster -> AddOn.TRACING.passIfRunning(
                            cluster,
                            new Outcome.Manual(
                                    "No tracing backend runs in the cluster. Do applications send traces to an external one?",
                                    "kubectl get pods -A -o yaml | grep OTEL_EXPORTER"))));

    private MonitoringChecks() {}

    /**
     * Checks that some alert expression contains one of the words. Alert rules are only visible as the Prometheus
     * Operator's PrometheusRules.
     */
    static Outcome checkAlerts(Cluster cluster, String subject, String... words) {
        if (!cluster.isServed(AuditedResource.PROMETHEUS_RULES)) {
            return new Outcome.Manual("Are there alerts for " + subject + "?", "promtool check rules RULES_FILE");
        }
        return cluster.listAll(AuditedResource.PROMETHEUS_RULES)
                .filter(each -> each.elementsAt("/spec/groups")
                        .flatMap(group -> group.path("rules").valueStream())
                        .filter(rule -> rule.has("alert"))
                        .map(rule -> rule.path("expr").asString("").toLowerCase(Locale.ROOT))
                        .anyMatch(expression -> Stream.of(words).anyMatch(expression::contains)))
                .findFirst()
                .<Outcome>map(object -> new Outcome.Passed("found " + object.displayName()))
                .orElseGet(() ->
                        Outcome.failed("no PrometheusRule has an alert for " + subject, GET_PROMETHEUS_RULES_COMMAND));
    }
}
