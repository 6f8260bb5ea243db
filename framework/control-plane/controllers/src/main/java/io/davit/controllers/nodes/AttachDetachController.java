package io.davit.controllers.nodes;

import io.davit.controllers.workloads.ControllerClient;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;

/**
 * Attaches CSI volumes to the nodes whose pods use them, and detaches them when they are unmounted or the node is lost.
 * It creates and deletes VolumeAttachments; the driver's external-attacher does the work.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/#storage-force-detach-on-timeout">Forced
 *     storage detach on timeout</a>
 */
public final class AttachDetachController implements Controller {

    @Override
    public String name() {
        return "persistentvolume-attach-detach-controller";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        return ControllerClient.requeueOnConflict(new AttachDetachReconciler(cluster));
    }
}
