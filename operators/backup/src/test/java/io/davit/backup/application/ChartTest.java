package io.davit.backup.application;

import io.davit.generator.build.ChartContract;
import java.nio.file.Path;

class ChartTest extends ChartContract {

    static final Path CHART_DIRECTORY = Path.of("../../charts/backup");

    ChartTest() {
        super(
                CHART_DIRECTORY,
                "1.30",
                "Backs up and restores objects and application data, and verifies each backup with a test restore.");
    }
}
