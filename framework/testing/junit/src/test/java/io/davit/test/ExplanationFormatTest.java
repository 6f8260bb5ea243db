package io.davit.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.runtime.explain.Explanation;
import io.davit.operator.runtime.explain.Explanation.Action;
import io.davit.operator.runtime.status.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ExplanationFormatTest {

    private static String format(List<Action> actions, List<Problem> problems) {
        Instant at = Instant.parse("2026-01-01T00:00:00Z");
        return ExplanationFormat.format(new Explanation(
                "WebPage a/hello", "WebPage changed", at, Duration.ZERO, Map.of(), actions, problems, null));
    }

    @Test
    void listsActionsAndProblems() {
        assertThat(format(
                        List.of(new Action("html", "changed", "ConfigMap a/hello", List.of("data.text"))),
                        List.of(new Problem(
                                "login", Problem.Severity.WAITING, "Missing", "Secret a/ca does not exist"))))
                .isEqualTo("""
                        The last reconcile of WebPage a/hello ran because WebPage changed:
                          html: changed ConfigMap a/hello (data.text)
                          not ready: login: Secret a/ca does not exist""");
    }

    @Test
    void reportsANoOpReconciliation() {
        assertThat(format(List.of(), List.of())).endsWith("\n  no changes were needed");
    }
}
