package io.davit.backup.capture;

import io.davit.backup.content.DataPath;
import io.davit.crds.backup.Backup.Source;
import io.davit.crds.backup.Backup.Volume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;

/**
 * A PVC whose data is to be backed up.
 *
 * @param source the item of the Backup that selects it
 */
record SelectedVolume(Source source, PersistentVolumeClaim pvc, Volume settings) {

    static DataPath path(PersistentVolumeClaim pvc) {
        return new DataPath(
                DataPath.VOLUMES_KIND,
                pvc.getMetadata().getNamespace(),
                pvc.getMetadata().getName());
    }

    DataPath path() {
        return path(pvc);
    }

    /** Returns whether the PVC was found in a namespace, rather than named. */
    boolean isDiscovered() {
        return source.volume() == null;
    }

    @Override
    public String toString() {
        return "PVC " + path().namespace() + "/" + path().name();
    }
}
