package io.davit.bench.operator;

import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.cluster.ControllerTokens;
import io.davit.operator.runtime.cluster.OperatorBeans;
import io.davit.operator.runtime.cluster.OperatorCluster;
import io.davit.operator.runtime.cluster.Settings;
import io.davit.operator.runtime.metrics.Telemetry;
import io.davit.operator.runtime.reconcile.startup.ObjectSettings;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.javaoperatorsdk.operator.Operator;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** An operator implementation under benchmark. */
enum BenchmarkedOperator {
    ANNOTATED {
        @Override
        AutoCloseable start(Config config, String namespace) {
            return startAnnotated(config, namespace, new Parcels(), ObjectSettings.NONE);
        }
    },

    PLAIN {
        @Override
        AutoCloseable start(Config config, String namespace) {
            Operator operator = new Operator(overrider -> overrider
                    .withKubernetesClient(
                            new KubernetesClientBuilder().withConfig(config).build())
                    .withConcurrentReconciliationThreads(WORKER_COUNT));
            operator.register(new PlainParcels(), overrider -> overrider.settingNamespace(namespace));
            operator.start();
            return operator::stop;
        }
    };

    private static final int WORKER_COUNT = 50;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Starts reconciling the resources in the namespace. */
    abstract AutoCloseable start(Config config, String namespace);

    static OperatorCluster startAnnotated(Config config, String namespace, Object bean, ObjectSettings objects) {
        KubernetesJson json = new KubernetesJson();
        OperatorCluster cluster = new OperatorCluster(
                "bench",
                new KubernetesClientBuilder()
                        .withConfig(config)
                        .withKubernetesSerialization(json.serialization())
                        .build(),
                json,
                new Settings(
                        Set.of(namespace),
                        WORKER_COUNT,
                        TIMEOUT,
                        TIMEOUT,
                        TIMEOUT,
                        new Settings.Retry(Duration.ofSeconds(1), Duration.ofMinutes(1), 2),
                        Optional.empty(),
                        ControllerTokens.NONE),
                new OperatorClock(Clock.systemUTC()),
                Telemetry.none(),
                new OperatorBeans(Map.of(OperatorPlan.of(bean.getClass()), bean), List.of(), List.of())
                        .withObjectSettings(objects));
        cluster.start();
        return cluster;
    }
}
