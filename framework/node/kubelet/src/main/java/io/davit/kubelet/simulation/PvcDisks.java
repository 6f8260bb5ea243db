package io.davit.kubelet.simulation;

import io.davit.kubelet.simulation.shell.Disk;
import io.davit.kubelet.volumes.PvcMounts;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/** The in-memory contents of PVs, which outlive their pods and PVCs. The least recently used are evicted. */
final class PvcDisks {

    private static final int MAX_DISKS = 100;

    /** By the UID of the PV, or of a PVC that has none. */
    private final Map<String, Disk> disksByUid = new LinkedHashMap<>(16, 0.75f, true);

    Disk getOrCreateDisk(ClusterClient api, String namespace, String name) {
        String uid = api.get(PersistentVolumeClaim.class, namespace, name)
                .map(pvc -> PvcMounts.findBoundVolume(api, pvc)
                        .map(PersistentVolume::getMetadata)
                        .orElse(pvc.getMetadata())
                        .getUid())
                .orElse(namespace + "/" + name);
        synchronized (disksByUid) {
            Disk disk = disksByUid.computeIfAbsent(uid, any -> Disk.writable());
            for (Iterator<Disk> oldest = disksByUid.values().iterator(); disksByUid.size() > MAX_DISKS; ) {
                oldest.next().clear();
                oldest.remove();
            }
            return disk;
        }
    }
}
