package io.davit.operator.runtime.preview;

import io.davit.operator.runtime.preview.Finding.Type;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.springframework.util.StringUtils;

/** Prints the findings of an upgrade preview as they arrive, and determines its exit code. */
public final class PreviewReport {

    private final Consumer<String> output;
    private final Map<Type, Integer> countsByType = new EnumMap<>(Type.class);
    private int resourceCount;

    public PreviewReport(Consumer<String> output) {
        this.output = output;
    }

    public void beginCluster(String url) {
        output.accept("Upgrade preview for " + url);
    }

    public void addResource(String resource, List<Finding> findings) {
        resourceCount++;
        addSection(resource, findings);
    }

    public void addSection(String heading, List<Finding> findings) {
        if (!findings.isEmpty()) {
            output.accept("");
            output.accept(heading);
        }
        for (Finding finding : findings) {
            countsByType.merge(finding.type(), 1, Integer::sum);
            output.accept("  %-8s%s".formatted(finding.type().label(), finding.subject()));
            finding.fields().forEach(field -> output.accept(" ".repeat(12) + field));
        }
    }

    public void addRolloutOrder(String operator, int atOnce, List<String> resources) {
        if (!resources.isEmpty()) {
            output.accept("");
            output.accept("Rollout order of %s, %d at a time".formatted(operator, atOnce));
        }
        for (int i = 0; i < resources.size(); i++) {
            output.accept("  %-8d%s".formatted(i + 1, resources.get(i)));
        }
    }

    /** Prints the totals, and returns the exit code of the most serious finding. */
    public int printSummary() {
        StringJoiner totals = new StringJoiner(", ").setEmptyValue("No changes");
        countsByType.forEach((type, count) -> totals.add(type.label() + " " + count));
        output.accept("");
        output.accept("Resources: %d. %s.".formatted(resourceCount, StringUtils.capitalize(totals.toString())));
        if (hasFindings(Type.ERROR)) {
            return 1;
        }
        if (hasFindings(Type.DELETE, Type.REPLACE)) {
            return 3;
        }
        if (hasFindings(Type.CREATE, Type.CHANGE, Type.RESTART)) {
            return 2;
        }
        return hasFindings(Type.UNKNOWN) ? 4 : 0;
    }

    private boolean hasFindings(Type... types) {
        return Stream.of(types).anyMatch(countsByType::containsKey);
    }
}
