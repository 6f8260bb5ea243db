package io.davit.test.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.operator.plan.OperatorPlan;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Ends the stalls that no operator may end by itself, as the resource's conditions advise. */
record Administrator(OperatorPlan plan, Installation installation, NamespaceState state, Surroundings surroundings) {

    private static final String BYPASS = "davit.io/bypass-guard";

    /** @param trace receives a line for each intervention */
    void intervene(Consumer<String> trace) {
        withdrawObsoleteRequests().ifPresent(trace);
        // Each bypass repairs one member, and the others may still wait for each other.
        for (long left = state.members().count(); left > 0 && resolveMutualWait(trace); left--) {
            installation.advanceUntil(installation::isReady);
        }
        repeatReplacement().ifPresent(trace);
    }

    /** Removes the requests for members that a scale-down has removed first, as the operator asks the administrator to. */
    private Optional<String> withdrawObsoleteRequests() {
        BooleanSupplier asked = () ->
                installation.problems().stream().anyMatch(it -> it.reason().equals("UnknownMember"));
        Optional<String> description = Optional.empty();
        for (String request : List.of(Surroundings.RESTART, Surroundings.REPLACE)) {
            installation.advanceUntil(() -> installation.isReady() || asked.getAsBoolean());
            JsonNode name = installation.resource().orElseThrow().annotations().path(request);
            if (name.isTextual()
                    && state.members().noneMatch(member -> name.asText().startsWith(member.name() + "@"))) {
                Surroundings.patch(installation.resourceClient(), request, null);
                description = Optional.of("the administrator withdraws the request for " + name.asText());
            }
        }
        return description;
    }

    /** Follows the operator's advice if a member still serves, but is not ready, so that it and another wait for each other. */
    private boolean resolveMutualWait(Consumer<String> trace) {
        List<StoredObject> degraded = state.members()
                .filter(member -> !member.isReady()
                        && member.json().at("/status/readyReplicas").asInt() > 0)
                .toList();
        Optional<String> bypass = degraded.stream()
                .filter(member -> installation.problems().stream()
                        .filter(it -> degraded.size() > 1 || it.message().contains(" is being removed"))
                        .anyMatch(it -> it.message().contains(BYPASS + "=" + member.name())))
                .findFirst()
                .flatMap(member -> surroundings.request(BYPASS, member));
        bypass.ifPresent(trace);
        return bypass.isPresent();
    }

    /** Follows the operator's advice if it has forgotten a replacement that had deleted a PVC. */
    private Optional<String> repeatReplacement() {
        return state.members()
                .filter(member -> installation.problems().stream()
                        .anyMatch(it -> it.reason().equals("VolumeTerminating")
                                && it.message().endsWith("=" + member.name())))
                .findFirst()
                .flatMap(surroundings::requestReplacement);
    }
}
