package io.davit.etcd.application;

import io.davit.generator.build.ChartContract;
import java.nio.file.Path;

class ChartTest extends ChartContract {

    static final Path CHART = Path.of("../../charts/etcd-snapshot");

    ChartTest() {
        super(CHART, "1.30", "Keeps snapshots of etcd with every change after them, and restores each for a test.");
    }
}
