package io.davit.operator.runtime.boot;

import io.davit.operator.controller.Controller;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Causes;
import io.davit.operator.runtime.cluster.MissingKinds;
import io.davit.operator.runtime.migration.RemovedVersionCleaner;
import io.davit.operator.runtime.migration.StorageVersionMigrator;
import io.davit.operator.runtime.preview.Finding;
import io.davit.operator.runtime.preview.PreviewReport;
import io.davit.operator.runtime.reconcile.preview.OperatorPreview;
import io.davit.operator.runtime.reconcile.startup.ObjectSettings;
import io.davit.operator.runtime.reconcile.startup.OperatorFactory;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.springframework.aop.support.AopUtils;

/** Previews all operators of an application in each of its clusters. */
record UpgradePreview(ClusterFactory clusterFactory) {

    /** Prints the report, and returns the exit code. */
    int run(Map<String, Config> clusters, Consumer<String> lines) {
        PreviewReport report = new PreviewReport(lines);
        for (Map.Entry<String, Config> each : clusters.entrySet()) {
            Config cluster = each.getValue();
            ObjectSettings settings = clusterFactory.objectSettingsFor(each.getKey());
            report.beginCluster(cluster.getMasterUrl());
            try (KubernetesClient client = clusterFactory.clientFactory().createClient(cluster)) {
                clusterFactory
                        .operatorBeans()
                        .operators()
                        .forEach((plan, bean) -> previewOperator(plan, bean, client, settings, report));
            }
        }
        Stream.concat(
                        clusterFactory.operatorBeans().controllers().stream()
                                .filter(each -> !(each instanceof StorageVersionMigrator
                                        || each instanceof RemovedVersionCleaner))
                                .map(Controller::name),
                        clusterFactory.operatorBeans().reconcilers().stream()
                                .map(each -> AopUtils.getTargetClass(each).getSimpleName()))
                .forEach(name -> report.addSection(
                        "Controller " + name, List.of(Finding.unknown("only @Operator classes can be previewed"))));
        return report.printSummary();
    }

    private void previewOperator(
            OperatorPlan plan, Object bean, KubernetesClient client, ObjectSettings settings, PreviewReport report) {
        OperatorProperties properties = clusterFactory.properties();
        ApiClient api = new ApiClient(client, clusterFactory.kubernetesJson(), properties.requestTimeout());
        String heading = "Operator " + plan.name();
        try (OperatorPreview preview = OperatorFactory.newPreview(
                plan,
                bean,
                api,
                properties.namespaces(),
                properties.state().keySecret(),
                settings,
                clusterFactory.clock())) {
            List<String> missing = MissingKinds.find(List.of(plan), client);
            if (missing.isEmpty()) {
                preview.run(properties.cacheSyncTimeout(), properties.namespaceSelector(), report);
                if (properties.pacing().appliesTo(plan)) {
                    report.addRolloutOrder(
                            plan.name(), properties.maxConcurrentDisruptions(), preview.predictRolloutOrder());
                }
            } else {
                report.addSection(
                        heading,
                        List.of(Finding.unknown(
                                "the cluster does not serve %s yet".formatted(String.join(", ", missing)))));
            }
        } catch (RuntimeException e) {
            report.addSection(heading, List.of(Finding.error(Causes.describe(e))));
        }
    }
}
