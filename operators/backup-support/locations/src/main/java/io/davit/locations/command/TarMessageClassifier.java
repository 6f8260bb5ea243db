package io.davit.locations.command;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Classifies the messages of GNU tar and BusyBox tar as warnings or errors. Both exit with a nonzero code in either
 * case, so an unknown message counts as an error.
 */
final class TarMessageClassifier implements RunningCommand.StderrInterpreter {

    private static final List<String> IGNORED_MESSAGES = List.of(
            ": socket ignored",
            "tar: Exiting with failure status due to previous errors",
            "tar: error exit delayed from previous errors");

    /** Messages about files that belong to the file system and that only root can access. */
    private static final List<String> FILE_SYSTEM_MESSAGES = List.of(
            "tar: ./lost+found: Cannot open: Permission denied",
            "tar: can't open './lost+found': Permission denied",
            "tar: ./lost+found: Permission denied");

    private enum Warning {
        REMOVED(true, FileProblems.REMOVED_PROBLEM, ": File removed before we read it", ": No such file or directory"),
        CHANGED(true, "changed while they were read", ": file changed as we read it", ": File shrank by "),
        OWNER(false, FileProblems.OWNER_CHANGED_PROBLEM, ": Cannot change ownership to "),
        MODE(false, FileProblems.MODE_CHANGED_PROBLEM, ": Cannot change mode to ", ": Cannot utime: "),
        ATTRIBUTES(false, FileProblems.ATTRIBUTES_LOST_PROBLEM, "' extended attribute for file '");

        private final boolean appliesToBackup;
        private final String description;

        @SuppressWarnings("ImmutableEnumChecker")
        private final List<String> markers;

        Warning(boolean appliesToBackup, String description, String... markers) {
            this.appliesToBackup = appliesToBackup;
            this.description = description;
            this.markers = List.of(markers);
        }

        /** Finds the message within a line. File names precede it and may contain any text. */
        int indexIn(String line) {
            return markers.stream().mapToInt(line::lastIndexOf).max().orElse(-1);
        }
    }

    private final boolean isBackup;
    private final Map<Warning, FileProblems> problemsByWarning = new EnumMap<>(Warning.class);
    private boolean nonFatalErrorSeen;
    private @Nullable String firstError;

    /** @param isBackup whether tar creates an archive */
    TarMessageClassifier(boolean isBackup) {
        this.isBackup = isBackup;
    }

    @Override
    public synchronized boolean isWarning(String line) {
        if (IGNORED_MESSAGES.stream().anyMatch(line::endsWith)) {
            return true;
        }
        Optional<Warning> warning = Stream.of(Warning.values())
                .filter(each -> each.appliesToBackup == isBackup && each.indexIn(line) >= 0)
                .max(Comparator.comparingInt(each -> each.indexIn(line)))
                .filter(each -> !isBackup || line.indexOf(": ", each.indexIn(line) + 1) < 0);
        // The mount point also belongs to the file system, but without it there is no archive.
        boolean mountPoint = line.startsWith("tar: .: ");
        if (FILE_SYSTEM_MESSAGES.contains(line) || (!isBackup && mountPoint && warning.isPresent())) {
            nonFatalErrorSeen = true;
        } else if (warning.isEmpty() || (mountPoint && warning.get() == Warning.REMOVED)) {
            firstError = firstError == null ? line : firstError;
            return false;
        } else {
            nonFatalErrorSeen = true;
            addWarning(warning.get(), line);
        }
        return true;
    }

    private void addWarning(Warning warning, String line) {
        String file = warning == Warning.ATTRIBUTES
                ? line.substring(line.indexOf(" for file '") + " for file '".length())
                        .replaceFirst("': [^']*$", "")
                : line.substring(0, warning.indexIn(line))
                        .replaceFirst("^tar: (can't \\w+ ')?", "")
                        .replaceFirst("('|: Cannot \\w+)$", "");
        problemsByWarning
                .computeIfAbsent(warning, _ -> FileProblems.forWarnings())
                .add(warning.description, file);
    }

    @Override
    public synchronized boolean acceptsExitCode(int exitCode) {
        // Higher exit codes indicate signals.
        return exitCode <= 2 && nonFatalErrorSeen && firstError == null;
    }

    synchronized boolean isPermissionDenied() {
        return firstError != null
                && (firstError.endsWith("Permission denied") || firstError.endsWith("Operation not permitted"));
    }

    /** Returns one sentence for each kind of warning. */
    synchronized List<String> warnings() {
        return problemsByWarning.values().stream()
                .flatMap(each -> each.messages().stream())
                .toList();
    }
}
