package io.davit.etcd.application;

import io.davit.generator.build.ChartContract;
import java.nio.file.Path;

class ChartTest extends ChartContract {

    static final Path CHART_DIRECTORY = Path.of("../../charts/etcd-snapshot");

    ChartTest() {
        super(
                CHART_DIRECTORY,
                "1.30",
                "Takes etcd snapshots with point-in-time recovery, and verifies each with a test restore.");
    }
}
