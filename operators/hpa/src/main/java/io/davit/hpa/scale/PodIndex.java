package io.davit.hpa.scale;

import io.davit.operator.cache.Cache;
import io.davit.operator.cache.SelectorKeys;
import io.davit.operator.client.LabelSelectors;
import io.davit.operator.controller.Cluster;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;

/** Finds pods by label selector in the informer cache. */
public final class PodIndex {

    /** The name of the pod label index, which is shared with other controllers. */
    private static final String LABELS = "labels";

    private final Cache<Pod> pods;

    public PodIndex(Cluster cluster) {
        this.pods = cluster.indexed(Pod.class, LABELS, SelectorKeys.INDEX);
    }

    public List<Pod> selected(String namespace, LabelSelector selector) {
        return pods.find(LABELS, SelectorKeys.ofSelector(namespace, selector.getMatchLabels())).stream()
                .filter(pod ->
                        LabelSelectors.matches(selector, pod.getMetadata().getLabels()))
                .toList();
    }
}
