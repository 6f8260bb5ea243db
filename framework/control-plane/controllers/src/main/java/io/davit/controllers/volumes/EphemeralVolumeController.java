package io.davit.controllers.volumes;

import io.davit.controllers.workloads.ControllerClient;
import io.davit.controllers.workloads.ControllerRefs;
import io.davit.controllers.workloads.PodStates;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimTemplate;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;

/**
 * Creates the PVCs of generic ephemeral volumes, owned by their pods.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/storage/ephemeral-volumes/#generic-ephemeral-volumes">Generic
 *     ephemeral volumes</a>
 */
public final class EphemeralVolumeController implements Controller {

    private static final String PVC_INDEX = "ephemeral-claims";

    @Override
    public String name() {
        return "ephemeral-volume-controller";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<Pod> pods = cluster.watch(
                Pod.class,
                pod -> pod.getSpec().getVolumes().stream().anyMatch(volume -> volume.getEphemeral() != null)
                        ? Key.of(pod)
                        : null);
        pods.addIndex(
                PVC_INDEX,
                pod -> pod.getSpec().getVolumes().stream()
                        .filter(volume -> volume.getEphemeral() != null)
                        .map(volume -> new Key(
                                        pod.getMetadata().getNamespace(),
                                        PodStates.pvcName(pod, volume).orElseThrow())
                                .toString())
                        .toList());
        // A pod waits while another PVC has the name of its own, such as the PVC of its predecessor.
        Cache<PersistentVolumeClaim> claims = cluster.watchAll(
                PersistentVolumeClaim.class,
                claim -> pods.find(PVC_INDEX, Key.of(claim).toString()).stream()
                        .map(Key::of)
                        .toList());
        ControllerClient controllerClient = new ControllerClient(cluster.api());
        return ControllerClient.requeueOnConflict(key -> {
            pods.get(key)
                    .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                    .ifPresent(pod -> pod.getSpec().getVolumes().stream()
                            .filter(volume -> volume.getEphemeral() != null)
                            .map(volume -> buildPvc(pod, volume))
                            .filter(claim -> claims.get(Key.of(claim)).isEmpty())
                            .forEach(controllerClient::create));
            return Result.done();
        });
    }

    private static PersistentVolumeClaim buildPvc(Pod pod, Volume volume) {
        PersistentVolumeClaimTemplate template = volume.getEphemeral().getVolumeClaimTemplate();
        PersistentVolumeClaimBuilder claim = new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withNamespace(pod.getMetadata().getNamespace())
                .withName(PodStates.pvcName(pod, volume).orElseThrow())
                .withOwnerReferences(ControllerRefs.newControllerRef(pod))
                .endMetadata()
                .withSpec(template.getSpec());
        if (template.getMetadata() != null) {
            claim.editMetadata()
                    .withLabels(template.getMetadata().getLabels())
                    .withAnnotations(template.getMetadata().getAnnotations())
                    .endMetadata();
        }
        return claim.build();
    }
}
