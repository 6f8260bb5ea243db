package io.davit.diagnosis;

import io.davit.diagnosis.tree.LiveObject;
import java.util.List;
import java.util.regex.Pattern;

/** A condition of an object of any kind. */
record StatusCondition(String type, String status, String reason, String message) {

    /** The API conventions have no marker for conditions whose good state is {@code False}, so their names must tell. */
    private static final Pattern GOOD_IF_FALSE = Pattern.compile(
            ".*(Stalled|Reconciling|Degraded|Failed|Failure|FailureTarget|Errors?|Pressure|Unavailable|NotReady|Unhealthy|Remaining|Pending|Paused|Suspended|Limited|Deleting|Terminating|Warning)");

    static List<StatusCondition> of(LiveObject object) {
        return object.json()
                .at("/status/conditions")
                .valueStream()
                .map(each -> new StatusCondition(
                        each.path("type").asText(""),
                        each.path("status").asText(""),
                        each.path("reason").asText(""),
                        each.path("message").asText("")))
                .toList();
    }

    boolean isTrue(String otherType) {
        return type.equals(otherType) && status.equalsIgnoreCase("True");
    }

    boolean isAbnormal() {
        if (type.equals("Progressing")) {
            return reason.equals("ProgressDeadlineExceeded"); // APIs disagree on its good state
        }
        return !status.equalsIgnoreCase(GOOD_IF_FALSE.matcher(type).matches() ? "False" : "True");
    }

    /** Returns the reason with the first line of the message. */
    String summary() {
        return (reason.isEmpty() ? type + "=" + status : reason)
                + message.lines().findFirst().map(line -> ": " + line).orElse("");
    }
}
