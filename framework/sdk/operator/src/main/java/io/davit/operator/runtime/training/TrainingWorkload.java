package io.davit.operator.runtime.training;

import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.cluster.ControllerTokens;
import io.davit.operator.runtime.cluster.OperatorBeans;
import io.davit.operator.runtime.cluster.OperatorCluster;
import io.davit.operator.runtime.cluster.Settings;
import io.davit.operator.runtime.connection.Connections;
import io.davit.operator.runtime.leaderelection.LeaseTimes;
import io.davit.operator.runtime.metrics.Telemetry;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.fabric8.kubernetes.client.Config;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reconciles a sample resource against a stub server. An AOT cache contains the lambdas and method handles only of code
 * that has run, and linking them is a large part of the time to the first reconciliation. None of the application's
 * beans take part.
 */
public final class TrainingWorkload {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private TrainingWorkload() {}

    /** Returns whether the resource was reconciled in time. */
    public static boolean run() throws InterruptedException {
        try (StubApiServer server = new StubApiServer();
                OperatorCluster cluster = connect(server.start())) {
            cluster.start();
            return server.awaitReconciled(TIMEOUT);
        }
    }

    private static OperatorCluster connect(String url) {
        Config config = Config.empty();
        config.setMasterUrl(url);
        config.setNamespace("default");
        config.setNoProxy(new String[] {StubApiServer.HOST});
        KubernetesJson json = new KubernetesJson();
        LeaseTimes leaseTimes = new LeaseTimes(TIMEOUT.multipliedBy(3), TIMEOUT.multipliedBy(2), TIMEOUT);
        Settings settings = new Settings(
                Set.of(),
                1,
                TIMEOUT,
                TIMEOUT,
                TIMEOUT,
                new Settings.Retry(TIMEOUT, TIMEOUT, 1),
                Optional.of(new Settings.Lease("default", "training", "training", leaseTimes)),
                ControllerTokens.NONE);
        return new OperatorCluster(
                "training",
                Connections.clientBuilder(config, json).build(),
                json,
                settings,
                new OperatorClock(Clock.systemUTC()),
                Telemetry.none(),
                new OperatorBeans(
                        Map.of(OperatorPlan.of(SampleOperator.class), new SampleOperator()), List.of(), List.of()));
    }
}
