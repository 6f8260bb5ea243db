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

    public static final String NOT_RESTORED_PROBLEM = "missing or incomplete";

    static final String REMOVED_PROBLEM = "removed or renamed before they were read";
    static final String OWNER_CHANGED_PROBLEM = "restored with another owner or group";
    static final String MODE_CHANGED_PROBLEM = "restored with another mode or time";
    static final String ATTRIBUTES_LOST_PROBLEM = "restored without an extended attribute, ACL or capability";

    private static final int MAX_LENGTH = 200;

    private final int maxListedFiles;
    private final Map<String, Long> fileCountsByProblem = new LinkedHashMap<>();
    private final Map<String, Set<String>> filesByProblem = new HashMap<>();
    private String lastProblemAndFile = "";
    private String firstCause = "";

    private FileProblems(int maxListedFiles) {
        this.maxListedFiles = maxListedFiles;
    }

    static FileProblems forWarnings() {
        return new FileProblems(3);
    }

    public static FileProblems forErrors() {
        return new FileProblems(50);
    }

    void add(String problem, String file) {
        Set<String> paths = filesByProblem.computeIfAbsent(problem, _ -> new LinkedHashSet<>());
        if (!paths.contains(truncate(file)) && !lastProblemAndFile.equals(problem + file)) {
            fileCountsByProblem.merge(problem, 1L, Long::sum);
            if (paths.size() < maxListedFiles) {
                paths.add(truncate(file));
            }
        }
        lastProblemAndFile = problem + file;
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
        return fileCountsByProblem.entrySet().stream()
                .map(each -> "files %s (%d): %s%s"
                        .formatted(
                                each.getKey(),
                                each.getValue(),
                                String.join(", ", filesByProblem.getOrDefault(each.getKey(), Set.of())),
                                each.getValue() > maxListedFiles ? ", …" : ""))
                .toList();
    }

    /** @throws IOException that names the files, if there are any */
    public void throwIfNotEmpty() throws IOException {
        if (!fileCountsByProblem.isEmpty()) {
            throw new IOException(String.join("; ", messages()) + "; first cause: " + firstCause);
        }
    }
}
