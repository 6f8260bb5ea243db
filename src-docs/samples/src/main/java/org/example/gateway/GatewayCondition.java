package org.example.gateway;

import java.time.Instant;
import java.util.List;

/** The conditions of the published API, which follow those of Gateway API. */
public record GatewayCondition(
        Type type, String status, String reason, String message, Long observedGeneration, Instant lastTransitionTime) {

    public enum Type { Accepted, ResolvedRefs, Programmed }

    static GatewayCondition accepted(boolean proxyExists) {
        return proxyExists
                ? of(Type.Accepted, "True", "Accepted", "The route is attached to its proxy")
                : of(Type.Accepted, "False", "NoMatchingParent", "The proxy does not exist");
    }

    static GatewayCondition resolvedRefs(List<String> missingFilters) {
        return missingFilters.isEmpty()
                ? of(Type.ResolvedRefs, "True", "ResolvedRefs", "All filters exist")
                : of(Type.ResolvedRefs, "False", "FilterNotFound", "Not found: " + String.join(", ", missingFilters));
    }

    static GatewayCondition programmed(boolean rolledOut) {
        return rolledOut
                ? of(Type.Programmed, "True", "Programmed", "The proxy has the current configuration")
                : of(Type.Programmed, "False", "Pending", "The configuration is being rolled out");
    }

    static GatewayCondition notProgrammed(String cause) {
        return of(Type.Programmed, "False", "Invalid", cause);
    }

    static GatewayCondition unknown(Type type, String message) {
        return of(type, "Unknown", "Pending", message);
    }

    private static GatewayCondition of(Type type, String status, String reason, String message) {
        return new GatewayCondition(type, status, reason, message, null, null);
    }
}
