package io.davit.admin.history;

import io.davit.patch.diff.FieldChange;
import io.davit.patch.diff.FieldChangeFormatter;
import io.davit.patch.diff.FieldManager;
import java.io.PrintWriter;
import java.nio.charset.Charset;

/** Renders a history as text: one line per revision, followed by one line per changed field. */
final class TextReport implements Report {

    private final ObjectHistory history;
    private final PrintWriter out;
    private final FieldChangeFormatter formatter;
    private boolean headerPrinted;

    TextReport(ObjectHistory history, PrintWriter out, Charset charset) {
        this.history = history;
        this.out = out;
        this.formatter = new FieldChangeFormatter(charset);
    }

    @Override
    public void accept(Revision revision) {
        if (!headerPrinted) {
            headerPrinted = true;
            String namespace = history.namespace();
            out.println(formatter.escapeUnprintable(history.resource().qualifiedName() + "/" + history.name()
                    + (namespace.isEmpty() ? "" : " in " + namespace)));
        }
        out.println();
        out.println(formatter.escapeUnprintable(headerLine(revision)));
        switch (revision.event()) {
            case CREATED -> out.println("  created");
            case DELETED -> out.println("  deleted");
            case OLDEST_KEPT -> out.println("  (changes unknown: the previous revision has been compacted)");
            case CHANGED -> printChanges(revision);
        }
        out.flush();
    }

    @Override
    public void finish(boolean complete) {
        if (!complete) {
            out.println();
            out.println("Older revisions have been compacted.");
        }
    }

    private void printChanges(Revision revision) {
        if (revision.changes().isEmpty()) {
            out.println("  (only field ownership changed)");
        }
        for (FieldChange change : revision.changes()) {
            out.println("  " + formatter.formatChange(change));
        }
    }

    private static String headerLine(Revision revision) {
        return revision.resourceVersion() + "  " + formatTime(revision) + formatFieldManager(revision);
    }

    private static String formatTime(Revision revision) {
        return !revision.time().isEmpty()
                ? revision.time()
                : revision.notBefore().isEmpty() ? "(time unknown)" : revision.notBefore() + " or later";
    }

    /** Returns the manager to display. The API does not record who deleted an object. */
    private static String formatFieldManager(Revision revision) {
        FieldManager fieldManager = revision.fieldManager();
        if (fieldManager != null) {
            return "  " + formatFieldManager(fieldManager);
        }
        return revision.event() == Revision.Event.DELETED ? "" : "  (manager not recorded)";
    }

    private static String formatFieldManager(FieldManager fieldManager) {
        String subresource = fieldManager.subresource().isEmpty() ? "" : " of " + fieldManager.subresource();
        return fieldManager.manager() + " (" + fieldManager.operation() + subresource + ")";
    }
}
