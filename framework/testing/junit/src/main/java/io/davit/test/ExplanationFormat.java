package io.davit.test;

import io.davit.operator.runtime.explain.Explanation;
import java.util.StringJoiner;

/** Formats the explanation of a resource's last reconciliation for failure messages. */
final class ExplanationFormat {

    private ExplanationFormat() {}

    static String format(Explanation explanation) {
        StringJoiner lines = new StringJoiner("\n  ");
        lines.add("The last reconcile of %s ran because %s:".formatted(explanation.resource(), explanation.trigger()));
        explanation
                .actions()
                .forEach(action -> lines.add(action.method() + ": " + action.verb() + " " + action.object()
                        + (action.fields().isEmpty() ? "" : " (" + String.join(", ", action.fields()) + ")")));
        explanation.waitingFor().forEach(problem -> lines.add("not ready: " + problem));
        if (explanation.actions().isEmpty() && explanation.waitingFor().isEmpty()) {
            lines.add("no changes were needed");
        }
        if (explanation.next() != null) {
            lines.add("the next reconcile is scheduled for " + explanation.next());
        }
        return lines.toString();
    }
}
