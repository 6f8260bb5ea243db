package io.davit.hpa.application;

import io.davit.generator.build.ChartContract;
import java.nio.file.Path;

class ChartTest extends ChartContract {

    static final Path CHART = Path.of("../../charts/hpa");

    ChartTest() {
        super(
                CHART,
                "1.29",
                "Scales workloads on Prometheus queries, Kafka lag, HTTP endpoints and schedules, and can replace kube-controller-manager's HPA controller.");
    }
}
