package io.davit.backup.application;

import io.davit.generator.build.ChartContract;
import java.nio.file.Path;

class ChartTest extends ChartContract {

    static final Path CHART = Path.of("../../charts/backup");

    ChartTest() {
        super(
                CHART,
                "1.30",
                "Backs up objects and application data, restores each backup for a test, and brings back what was lost.");
    }
}
