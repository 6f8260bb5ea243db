package io.davit.hpa.operator;

import io.davit.crds.autoscaling.Autoscaler;
import io.davit.operator.Waiting;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Provides the Autoscaler operator with indexed views of the informer caches that it shares with the HPA controller.
 * A {@code @Related} method cannot select pods by the selector of a scale, nor find the other autoscalers of one target.
 */
public final class ClusterViews implements Controller {

    private final List<ClusterView> views = new CopyOnWriteArrayList<>();

    @Override
    public String name() {
        return "autoscaler-caches";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        ClusterView view = new ClusterView(cluster);
        views.add(view);
        cluster.onStop(() -> views.remove(view));
        return unused -> Result.done();
    }

    /** Returns the view of the cluster that contains the Autoscaler. */
    ClusterView of(Autoscaler autoscaler) {
        return views.stream()
                .filter(view -> view.latest(autoscaler).isPresent())
                .findFirst()
                .orElseThrow(() -> new Waiting("Progressing", "the Autoscaler is not cached"));
    }
}
