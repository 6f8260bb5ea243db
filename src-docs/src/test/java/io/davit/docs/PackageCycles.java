package io.davit.docs;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Which packages need each other. */
final class PackageCycles {

    private final Map<String, Set<String>> dependenciesByPackage = new TreeMap<>();

    void addDependencies(JavaClass item) {
        String from = item.getPackageName();
        for (Dependency dependency : item.getDirectDependenciesFromSelf()) {
            JavaClass target = dependency.getTargetClass().getBaseComponentType();
            String to = target.getPackageName();
            if (to.startsWith("io.davit") && !from.equals(to)) {
                dependenciesByPackage
                        .computeIfAbsent(from, name -> new TreeSet<>())
                        .add(to);
            }
        }
    }

    /** A shortest cycle through each package that is in one, as a text. */
    List<String> findCycles() {
        List<String> cycles = new ArrayList<>();
        Set<String> reported = new TreeSet<>();
        for (String each : dependenciesByPackage.keySet()) {
            List<String> cycle = reported.contains(each) ? null : findShortestCycle(each);
            if (cycle != null) {
                reported.addAll(cycle);
                cycles.add(String.join(" needs ", cycle) + " needs " + each);
            }
        }
        return cycles;
    }

    private @Nullable List<String> findShortestCycle(String start) {
        Map<String, String> cameFrom = new HashMap<>();
        Deque<String> next = new ArrayDeque<>(List.of(start));
        while (!next.isEmpty()) {
            String at = next.remove();
            for (String to : dependenciesByPackage.getOrDefault(at, Set.of())) {
                if (to.equals(start)) {
                    return reconstructPath(start, at, cameFrom);
                }
                if (cameFrom.putIfAbsent(to, at) == null) {
                    next.add(to);
                }
            }
        }
        return null;
    }

    private static List<String> reconstructPath(String start, String end, Map<String, String> cameFrom) {
        List<String> path = new ArrayList<>();
        for (String at = end; !at.equals(start); at = cameFrom.getOrDefault(at, start)) {
            path.addFirst(at);
        }
        path.addFirst(start);
        return path;
    }
}
