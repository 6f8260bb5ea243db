package io.davit.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.runtime.api.ObjectSource;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class CrashLogsTest {

    private static final String PODS = """
            {"metadata": {}, "items": [{"metadata": {"name": "db-0", "namespace": "shop"}, "spec": {"nodeName": "n1"},
              "status": {"containerStatuses": [{"name": "db", "restartCount": 2, "state": {"running": {}},
                "lastState": {"terminated": {"exitCode": 1}}}]}}]}""";

    @Test
    void showsTheLastLinesOfTheCrashedRunWithoutControlCharacters() {
        ObjectSource.Server server =
                path -> new ByteArrayInputStream(respond(path).getBytes(StandardCharsets.UTF_8));

        assertThat(Diagnosis.diagnosePod(ObjectSource.of(server), server, "shop", "db-0")
                        .orElseThrow())
                .startsWith("shop/db-0: container db fails with exit code 1.\n")
                .endsWith("Last log lines:\n  db | FATAL: disk full\n  db | shutting [2J down\n");
    }

    private static String respond(String path) {
        if (path.endsWith("/db-0/log?tailLines=10&container=db&previous=true")) {
            return "FATAL: disk full\n\nshutting\033[2J down\n";
        }
        return path.contains("/pods?") ? PODS : "{\"metadata\": {}, \"items\": []}";
    }
}
