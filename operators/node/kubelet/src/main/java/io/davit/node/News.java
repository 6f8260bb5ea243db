package io.davit.node;

import io.davit.operator.runtime.event.EventRecorder;

/** An Event to record for a pod. */
record News(EventRecorder.Type type, String reason, String message) {

    static News normal(String reason, String message) {
        return new News(EventRecorder.Type.Normal, reason, message);
    }

    static News warning(String reason, String message) {
        return new News(EventRecorder.Type.Warning, reason, message);
    }
}
