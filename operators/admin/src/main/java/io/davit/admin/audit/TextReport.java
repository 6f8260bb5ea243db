package io.davit.admin.audit;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** Renders an audit as text: the checklist by area, then the manual checks. */
final class TextReport {

    private static final String INDENT = " ".repeat(11);

    private TextReport() {}

    static List<String> formatLines(String server, String version, List<CheckResult> results, int maxFindings) {
        List<String> lines = new ArrayList<>(List.of("Audit of " + server + ", Kubernetes " + version));
        String area = "";
        for (CheckResult result : results) {
            if (result.outcome() instanceof Outcome.Manual) {
                continue;
            }
            if (!result.category().equals(area)) {
                area = result.category();
                lines.addAll(List.of("", area));
            }
            appendResult(lines, result, maxFindings);
        }
        List<CheckResult> questions = results.stream()
                .filter(each -> each.outcome() instanceof Outcome.Manual)
                .toList();
        if (!questions.isEmpty()) {
            lines.addAll(List.of("", "Manual checks"));
            questions.forEach(request -> appendResult(lines, request, maxFindings));
        }
        Function<String, Long> count = status -> results.stream()
                .filter(each -> each.outcome().status().equals(status))
                .count();
        lines.add("");
        lines.add("%d passed, %d failed, %d manual, %d unknown, %d skipped"
                .formatted(
                        count.apply("pass"),
                        count.apply("fail"),
                        count.apply("question"),
                        count.apply("unknown"),
                        count.apply("skipped")));
        return lines;
    }

    private static void appendResult(List<String> lines, CheckResult result, int maxFindings) {
        lines.add("  %-8s %s (%s)"
                .formatted(
                        result.outcome().status().toUpperCase(Locale.ROOT),
                        result.check().title(),
                        result.check().id()));
        List<Finding> findings = result.findings();
        if (findings.isEmpty()) {
            lines.add(INDENT + result.message());
            result.suggestedCommand().ifPresent(command -> lines.add(INDENT + "  $ " + command));
        }
        findings.stream().limit(maxFindings).forEach(finding -> {
            lines.add(INDENT + finding.displayMessage());
            lines.add(INDENT + "  $ " + finding.command());
        });
        if (findings.size() > maxFindings) {
            lines.add(INDENT + "and " + (findings.size() - maxFindings) + " more; --all shows them");
        }
    }
}
