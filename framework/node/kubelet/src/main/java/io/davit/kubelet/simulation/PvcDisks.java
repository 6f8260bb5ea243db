package io.davit.kubelet.simulation;

import io.davit.kubelet.simulation.shell.Disk;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/** The in-memory contents of PVCs, which outlive the pods that use them. The least recently used are evicted. */
final class PvcDisks {

    private static final int MAX_DISKS = 100;

    /** By the PVC's UID, so that a new PVC with the same name starts empty. */
    private final Map<String, Disk> disksByPvcUid = new LinkedHashMap<>(16, 0.75f, true);

    Disk getOrCreateDisk(ClusterClient api, String namespace, String name) {
        String uid = api.get(PersistentVolumeClaim.class, namespace, name)
                .map(pvc -> pvc.getMetadata().getUid())
                .orElse(namespace + "/" + name);
        synchronized (disksByPvcUid) {
            Disk disk = disksByPvcUid.computeIfAbsent(uid, any -> Disk.writable());
            for (Iterator<Disk> oldest = disksByPvcUid.values().iterator(); disksByPvcUid.size() > MAX_DISKS; ) {
                oldest.next().clear();
                oldest.remove();
            }
            return disk;
        }
    }
}
