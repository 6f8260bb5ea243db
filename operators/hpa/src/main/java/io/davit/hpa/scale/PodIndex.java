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
    private static final String LABEL_INDEX = "labels";

    private final Cache<Pod> pods;

    public PodIndex(Cluster cluster) {
        this.pods = cluster.indexed(Pod.class, LABEL_INDEX, SelectorKeys.INDEX);
    }

    public List<Pod> select(String namespace, LabelSelector selector) {
        return pods.find(LABEL_INDEX, SelectorKeys.ofSelector(namespace, selector.getMatchLabels())).stream()
                .filter(pod ->
                        LabelSelectors.matches(selector, pod.getMetadata().getLabels()))
                .toList();
    }
}
