package io.davit.controllers.storage;

import io.davit.controllers.workloads.Owners;
import io.davit.controllers.workloads.Pods;
import io.davit.controllers.workloads.Writer;
import io.davit.operator.runtime.controller.Cluster;
import io.davit.operator.runtime.controller.Controller;
import io.davit.operator.runtime.watch.Key;
import io.davit.operator.runtime.watch.Watched;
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
public final class EphemeralVolumes implements Controller {

    @Override
    public String name() {
        return "ephemeral-volume-controller";
    }

    @Override
    public Reconcile start(Cluster cluster) {
        Watched<Pod> pods = cluster.watch(
                Pod.class,
                pod -> pod.getSpec().getVolumes().stream().anyMatch(volume -> volume.getEphemeral() != null)
                        ? Key.of(pod)
                        : null);
        Watched<PersistentVolumeClaim> claims = cluster.watch(PersistentVolumeClaim.class, claim -> null);
        Writer writer = new Writer(cluster.api());
        return Writer.retrying(key -> {
            pods.get(key)
                    .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                    .ifPresent(pod -> pod.getSpec().getVolumes().stream()
                            .filter(volume -> volume.getEphemeral() != null)
                            .map(volume -> claim(pod, volume))
                            .filter(claim -> claims.get(Key.of(claim)).isEmpty())
                            .forEach(writer::create));
            return Next.change();
        });
    }

    private static PersistentVolumeClaim claim(Pod pod, Volume volume) {
        PersistentVolumeClaimTemplate template = volume.getEphemeral().getVolumeClaimTemplate();
        PersistentVolumeClaimBuilder claim = new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withNamespace(pod.getMetadata().getNamespace())
                .withName(Pods.claim(pod, volume).orElseThrow())
                .withOwnerReferences(Owners.reference(pod))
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
