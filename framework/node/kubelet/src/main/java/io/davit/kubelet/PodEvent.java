package io.davit.kubelet;

import io.davit.operator.Events;

/** An Event to record for a pod. */
record PodEvent(Events.Type type, String reason, String message) {

    static PodEvent normal(String reason, String message) {
        return new PodEvent(Events.Type.NORMAL, reason, message);
    }

    static PodEvent warning(String reason, String message) {
        return new PodEvent(Events.Type.WARNING, reason, message);
    }
}
