package io.davit.backup.capture;

import io.davit.backup.content.DataPath;
import io.davit.crds.backup.Backup.Source;
import io.davit.crds.backup.Backup.Volume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;

/**
 * A PVC whose data is to be backed up.
 *
 * @param source the item of the Backup that selects it
 * @param explicitNamespace whether that item names the PVC's namespace, rather than matching it
 */
record SelectedVolume(Source source, PersistentVolumeClaim claim, Volume settings, boolean explicitNamespace) {

    static DataPath path(PersistentVolumeClaim claim) {
        return new DataPath(
                DataPath.VOLUMES,
                claim.getMetadata().getNamespace(),
                claim.getMetadata().getName());
    }

    DataPath path() {
        return path(claim);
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
