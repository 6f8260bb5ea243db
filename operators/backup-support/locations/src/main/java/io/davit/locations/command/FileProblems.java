package io.davit.locations.command;

import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Counts the files that have each kind of problem, and keeps the first names. */
public final class FileProblems {

    public static final String NOT_RESTORED = "missing or incomplete";

    static final String REMOVED = "removed or renamed before they were read";
    static final String OWNER_CHANGED = "restored with another owner or group";
    static final String MODE_CHANGED = "restored with another mode or time";
    static final String ATTRIBUTES_LOST = "restored without an extended attribute, ACL or capability";

    private static final int MAX_LENGTH = 200;

    private final int maxListed;
    private final Map<String, Long> counts = new LinkedHashMap<>();
    private final Map<String, Set<String>> names = new HashMap<>();
    private String previous = "";
    private String firstCause = "";

    private FileProblems(int maxListed) {
        this.maxListed = maxListed;
    }

    static FileProblems warnings() {
        return new FileProblems(3);
    }

    public static FileProblems errors() {
        return new FileProblems(50);
    }

    void add(String problem, String file) {
        Set<String> paths = names.computeIfAbsent(problem, _ -> new LinkedHashSet<>());
        if (!paths.contains(truncate(file)) && !previous.equals(problem + file)) {
            counts.merge(problem, 1L, Long::sum);
            if (paths.size() < maxListed) {
                paths.add(truncate(file));
            }
        }
        previous = problem + file;
    }

    public void add(String problem, String file, String cause) {
        add(problem, file);
        firstCause = firstCause.isEmpty() ? truncate(cause) : firstCause;
    }

    static String truncate(String text) {
        return text.substring(0, Math.min(text.length(), MAX_LENGTH));
    }

    /** Returns one sentence for each kind of problem. */
    List<String> messages() {
        return counts.entrySet().stream()
                .map(each -> "files %s (%d): %s%s"
                        .formatted(
                                each.getKey(),
                                each.getValue(),
                                String.join(", ", names.getOrDefault(each.getKey(), Set.of())),
                                each.getValue() > maxListed ? ", …" : ""))
                .toList();
    }

    /** @throws IOException that names the files, if there are any */
    public void requireNone() throws IOException {
        if (!counts.isEmpty()) {
            throw new IOException(String.join("; ", messages()) + "; first cause: " + firstCause);
        }
    }
}
