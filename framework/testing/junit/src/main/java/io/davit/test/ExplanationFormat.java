package io.davit.test;

import io.davit.operator.runtime.explain.Explanation;
import java.util.StringJoiner;

/** Formats the explanation of a resource's last reconciliation for failure messages. */
final class ExplanationFormat {

    private ExplanationFormat() {}

    static String format(Explanation last) {
        StringJoiner lines = new StringJoiner("\n  ");
        lines.add("The last reconcile of %s ran because %s:".formatted(last.resource(), last.trigger()));
        last.actions()
                .forEach(action -> lines.add(action.method() + ": " + action.verb() + " " + action.object()
                        + (action.fields().isEmpty() ? "" : " (" + String.join(", ", action.fields()) + ")")));
        last.waitingFor().forEach(problem -> lines.add("not ready: " + problem));
        if (last.actions().isEmpty() && last.waitingFor().isEmpty()) {
            lines.add("no changes were needed");
        }
        if (last.next() != null) {
            lines.add("the next reconcile is scheduled for " + last.next());
        }
        return lines.toString();
    }
}
