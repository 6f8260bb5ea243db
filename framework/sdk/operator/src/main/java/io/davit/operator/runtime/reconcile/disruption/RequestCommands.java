package io.davit.operator.runtime.reconcile.disruption;

import io.davit.operator.runtime.reconcile.disruption.Roster.Request;
import java.util.Map;

/** Builds the commands with which an administrator makes a request for one resource. */
public final class RequestCommands {
    private final String annotate;
    private final Requests requests;

    /** @param annotate a command that lacks only the annotation */
    RequestCommands(String annotate, Requests requests) {
        this.annotate = annotate;
        this.requests = requests;
    }

    /** Returns the commands for a resource that has had no request. */
    public static RequestCommands startingWith(String annotate) {
        return new RequestCommands(annotate, new Requests(Map.of(), Map.of()));
    }

    String make(Request request, String member) {
        return "%s %s=%s"
                .formatted(annotate, request.annotation, requests.logOf(request).nextValue(member));
    }

    String withdraw(Request request) {
        return "%s %s-".formatted(annotate, request.annotation);
    }
}
