package io.davit.cri.pods;

import io.davit.operator.Events;
import io.fabric8.kubernetes.api.model.Pod;

/** Records Events for a pod, with kubelet as their source. */
record PodEvents(Events recorder, Pod pod) {

    void normal(String reason, String message) {
        recorder.from("kubelet").normal(pod, reason, message);
    }

    void warning(String reason, String message) {
        recorder.from("kubelet").warning(pod, reason, message);
    }
}
