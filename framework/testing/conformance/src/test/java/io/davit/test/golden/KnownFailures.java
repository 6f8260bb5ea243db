package io.davit.test.golden;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The steps that are known to fail, each with a reason.
 *
 * <p>A line has the form {@code folder/case.yaml step,step reason}. {@code *} stands for all steps of a case.
 */
final class KnownFailures {

    private static final String ALL_STEPS = "*";

    /** Reasons by case, then by step. */
    private final Map<String, Map<String, String>> reasonsByCase;

    private KnownFailures(Map<String, Map<String, String>> reasonsByCase) {
        this.reasonsByCase = reasonsByCase;
    }

    static KnownFailures parse(List<String> lines) {
        Map<String, Map<String, String>> reasonsByCase = new TreeMap<>();
        for (String line : lines) {
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            String[] parts = line.split(" ", 3);
            if (parts.length < 3) {
                throw new IllegalArgumentException("a case, its steps and the reason are needed: " + line);
            }
            for (String step : parts[1].split(",")) {
                reasonsByCase
                        .computeIfAbsent(parts[0], name -> new LinkedHashMap<>())
                        .put(step, parts[2]);
            }
        }
        return new KnownFailures(reasonsByCase);
    }

    boolean contains(String name, String step) {
        Map<String, String> steps = reasonsByCase.getOrDefault(name, Map.of());
        return steps.containsKey(step) || steps.containsKey(ALL_STEPS);
    }

    boolean containsAllSteps(String name) {
        return reasonsByCase.getOrDefault(name, Map.of()).containsKey(ALL_STEPS);
    }

    /** Steps of a case that are listed one by one. */
    List<String> failingSteps(String name) {
        return reasonsByCase.getOrDefault(name, Map.of()).keySet().stream()
                .filter(step -> !step.equals(ALL_STEPS))
                .toList();
    }

    /** Returns the entries whose case or step does not exist. */
    List<String> findStaleEntries(List<GoldenCase> cases) {
        List<String> stale = new ArrayList<>();
        Map<String, GoldenCase> byName = new TreeMap<>();
        cases.forEach(each -> byName.put(each.name(), each));
        for (String name : reasonsByCase.keySet()) {
            GoldenCase golden = byName.get(name);
            if (golden == null) {
                stale.add(name);
                continue;
            }
            List<String> ids = golden.steps().stream().map(golden::stepId).toList();
            failingSteps(name).stream()
                    .filter(step -> !ids.contains(step))
                    .forEach(step -> stale.add(name + " " + step));
        }
        return stale;
    }
}
