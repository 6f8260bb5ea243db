package io.davit.containers.pods;

import io.davit.operator.runtime.event.EventRecorder;
import io.fabric8.kubernetes.api.model.Pod;

/** Records the Events about a pod, as kubelet. */
record PodEvents(EventRecorder recorder, Pod pod) {

    void normal(String reason, String message) {
        recorder.record(pod, "kubelet", EventRecorder.Type.Normal, reason, message);
    }

    void warning(String reason, String message) {
        recorder.record(pod, "kubelet", EventRecorder.Type.Warning, reason, message);
    }
}
