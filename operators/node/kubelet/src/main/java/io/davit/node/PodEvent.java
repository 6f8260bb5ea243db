package io.davit.node;

import io.davit.operator.runtime.event.EventRecorder;

/** An Event to record for a pod. */
record PodEvent(EventRecorder.Type type, String reason, String message) {

    static PodEvent normal(String reason, String message) {
        return new PodEvent(EventRecorder.Type.Normal, reason, message);
    }

    static PodEvent warning(String reason, String message) {
        return new PodEvent(EventRecorder.Type.Warning, reason, message);
    }
}
