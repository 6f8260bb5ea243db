package io.davit.e2e.controllers;

import tools.jackson.databind.node.ObjectNode;

/** One action of a sequence, applied to both control planes. */
sealed interface Step {

    /** A request for the workload, its Service, all EndpointSlices, or the pods that have lost their label. */
    record Request(String method, Kind kind, ObjectNode body) implements Step {}

    /** Lets the kubelet sync all pods, and the controllers react, at most this many times. */
    record KubeletSync(int rounds) implements Step {}

    /** @param choice selects one of the active pods */
    record PodAction(PodEvent event, int choice) implements Step {}

    enum PodEvent {
        SUCCEEDS,
        FAILS,
        FAILS_WITH_42,
        BECOMES_UNREADY,
        BECOMES_READY,
        IS_DELETED,
        LOSES_ITS_LABEL
    }
}
