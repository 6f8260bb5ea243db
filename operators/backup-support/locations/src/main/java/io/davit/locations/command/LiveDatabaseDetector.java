package io.davit.locations.command;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Finds the databases in a volume that is in use. A copy of their files is consistent only if none of those is written
 * while it is made.
 */
public final class LiveDatabaseDetector {

    /** Marker files in the data directories of PostgreSQL, MySQL and MongoDB. */
    private static final String DATABASE_MARKER_FILES =
            "PG_VERSION ibdata1 WiredTiger */PG_VERSION */ibdata1 */WiredTiger */*/PG_VERSION";

    /** Prints the first argument that belongs to a database. SQLite files can have any name, so their header is read. */
    private static final String FIND_DATABASE_SCRIPT = """
            for file; do
              case $file in */diagnostic.data/* | */pg_stat_tmp/* | *.log) continue ;; esac
              main=${file%-wal}; main=${main%-journal}
              [ "$(head -c 15 "$main")" != "SQLite format 3" ] || { echo "$main"; exit; }
              parent=$file
              while [ "$parent" != . ]; do
                parent=${parent%/*}
                for marker in PG_VERSION ibdata1 WiredTiger; do
                  [ ! -e "$parent/$marker" ] || { echo "$file"; exit; }
                done
              done
            done""";

    /** Runs a script in the volume's root directory, and returns its output. */
    interface Shell {
        String run(String script) throws IOException;
    }

    private final Shell shell;
    private final String timestampFile;
    private final ExcludedPaths excludedPaths;
    private final Optional<String> databaseMarkerFile;

    /** @param timestampFile a writable path outside the volume */
    LiveDatabaseDetector(Shell shell, String timestampFile, ExcludedPaths excludedPaths) throws IOException {
        this.shell = shell;
        this.timestampFile = timestampFile;
        this.excludedPaths = excludedPaths;
        String search = excludedPaths.patterns().isEmpty()
                ? "ls -d " + DATABASE_MARKER_FILES
                : "find . -maxdepth 3 %s'(' -name PG_VERSION -o -name ibdata1 -o -name WiredTiger ')' -print"
                        .formatted(excludedPaths.pruneExpression());
        this.databaseMarkerFile = runAndReadFirstLine("touch %s 2> /dev/null; %s".formatted(timestampFile, search));
    }

    /** Returns a file that shows that the volume belongs to a database server. */
    public Optional<String> databaseMarkerFile() {
        return databaseMarkerFile;
    }

    /** Returns a database file that has been written since this object was created. */
    public Optional<String> findModifiedDatabaseFile() throws IOException {
        return runAndReadFirstLine("find . %s-type f -newer %s -exec sh -c '%s' sh {} +"
                .formatted(excludedPaths.pruneExpression(), timestampFile, FIND_DATABASE_SCRIPT));
    }

    /** Returns a warning if any file or directory has been modified since this object was created. */
    public List<String> modificationWarnings() throws IOException {
        FileProblems changed = FileProblems.forWarnings();
        shell.run("find . %s-newer %s -print 2> /dev/null; true"
                        .formatted(excludedPaths.pruneExpression(), timestampFile))
                .lines()
                .forEach(file -> changed.add("or directories changed during the backup", file));
        return changed.messages();
    }

    private Optional<String> runAndReadFirstLine(String script) throws IOException {
        return shell.run(script + " 2> /dev/null; true").lines().findFirst();
    }
}
