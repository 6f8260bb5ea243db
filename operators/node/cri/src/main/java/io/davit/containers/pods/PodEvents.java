package io.davit.containers.pods;

import io.davit.operator.runtime.event.EventRecorder;
import io.fabric8.kubernetes.api.model.Pod;

/** Records Events for a pod, with kubelet as their source. */
record PodEvents(EventRecorder recorder, Pod pod) {

    void normal(String reason, String message) {
        recorder.record(pod, "kubelet", EventRecorder.Type.Normal, reason, message);
    }

    void warning(String reason, String message) {
        recorder.record(pod, "kubelet", EventRecorder.Type.Warning, reason, message);
    }
}
