package io.davit.app.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.json.Json;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class RunReporterTest {

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final RunReporter reporter = new RunReporter(new PrintWriter(out), new PrintWriter(err));

    @Test
    void printsTransferProgressAndWarningsToStderr() {
        JsonNode copying = Json.parse("""
                {"progress": "backing up volume uploads",
                 "transfer": {"bytesDone": 1024, "totalBytes": 4096, "estimatedCompletionTime": "2999-01-01T00:00:00Z"}}""");

        assertThat(reporter.reportAndGetExitCode(copying)).isEmpty();
        assertThat(reporter.reportAndGetExitCode(copying)).isEmpty();
        assertThat(reporter.reportAndGetExitCode(Json.parse("""
                {"progress": "verified", "warningCount": 3, "warnings": ["a\\nb changed"],
                 "conditions": [{"type": "Verified", "status": "True", "message": "intact"}]}"""))).hasValue(0);

        assertThat(out.toString().lines()).containsExactly("backing up volume uploads", "verified", "intact");
        assertThat(err.toString())
                .containsPattern("25% 1.0 KiB of 4.0 KiB, \\w+ left")
                .contains("Warning: a b changed", "Warning: 2 more warnings were not recorded");
    }

    @Test
    void failsForAPartialRunAndPrintsWhatItLacks() {
        assertThat(reporter.reportAndGetExitCode(Json.parse("""
                {"missing": [{"resource": "volumes/shop/uploads", "cause": "To allow it: kubectl create rolebinding"}],
                 "conditions": [{"type": "Verified", "status": "True", "message": "intact"}]}"""))).hasValue(1);

        assertThat(err.toString()).contains("Missing volumes/shop/uploads: To allow it: kubectl create rolebinding");
    }

    @Test
    void derivesExitCodeFromRunStatus() {
        assertThat(reporter.reportAndGetExitCode(Json.parse("""
                {"conditions": [{"type": "Verified", "status": "False", "message": "the bucket is full"}]}"""))).hasValue(1);
        assertThat(reporter.reportAndGetExitCode(Json.parse("""
                {"completionTime": "2026-01-01T00:00:00Z"}"""))).hasValue(0);

        assertThat(out.toString().lines()).containsExactly("the bucket is full");
    }
}
