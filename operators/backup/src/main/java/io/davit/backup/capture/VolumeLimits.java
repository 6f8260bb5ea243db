package io.davit.backup.capture;

import io.davit.backup.content.DataPath;
import java.util.Set;

/**
 * The PVCs that a run must not copy, although its sources cover them.
 *
 * @param locationVolumes those that hold the run's own location
 * @param mayCopyByDefault whether the Backup's author may read the volumes that no {@code volumes} field asks for
 */
public record VolumeLimits(Set<DataPath> locationVolumes, boolean mayCopyByDefault) {

    public static final VolumeLimits NONE = new VolumeLimits(Set.of(), true);
}
