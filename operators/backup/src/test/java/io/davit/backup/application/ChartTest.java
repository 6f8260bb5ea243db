package io.davit.backup.application;

import io.davit.generator.build.ChartContract;
import java.nio.file.Path;

class ChartTest extends ChartContract {

    static final Path CHART = Path.of("../../charts/backup");

    ChartTest() {
        super(
                CHART,
                "1.30",
                "Backs up and restores objects and application data, and verifies each backup with a test restore.");
    }
}
