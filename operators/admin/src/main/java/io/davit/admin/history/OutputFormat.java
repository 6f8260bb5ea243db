package io.davit.admin.history;

import java.io.PrintWriter;
import java.nio.charset.Charset;

/** The output formats of {@code davit history}. */
public enum OutputFormat {
    TEXT,
    JSON,
    YAML;

    /**
     * Prints a history, newest revision first.
     *
     * @param startRevision the revision to start from; 0 for the latest
     * @param limit the maximum number of revisions; 0 for all
     * @param charset the writer's charset; characters outside it are escaped
     */
    public void print(ObjectHistory history, long startRevision, int limit, PrintWriter out, Charset charset) {
        Report report = this == TEXT ? new TextReport(history, out, charset) : new StructuredReport(history, this, out);
        report.finish(history.emitRevisions(startRevision, limit, report));
        out.flush();
    }
}
