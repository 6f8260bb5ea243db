package io.davit.backup.restore;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.index.Entry;
import io.davit.repository.restic.StoredVolume;
import io.davit.repository.restic.VolumeReader;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunReader;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads a run from another cluster with its Backups and EtcdSnapshotSchedules suspended, because they write to that
 * cluster's locations.
 */
final class ScheduleSuspendingRunReader implements RunReader {

    private static final String SUSPEND_REASON_ANNOTATION = "davit.io/suspend-reason";
    private static final String SUSPEND_REASON = "restored from another cluster; set spec.suspend to false to resume";
    private static final Set<String> SCHEDULE_RESOURCES = Set.of("backups.davit.io", "etcdsnapshotschedules.davit.io");

    private final RunReader delegate;

    private ScheduleSuspendingRunReader(RunReader delegate) {
        this.delegate = delegate;
    }

    /** Wraps the run, unless it has no schedules or is known to come from this cluster. */
    static RunReader wrapIfFromOtherCluster(RunReader run, ClusterClient api) {
        try (Stream<Entry> entries = run.entries()) {
            return entries.anyMatch(ScheduleSuspendingRunReader::isSchedule) && !RunOrigin.isThisCluster(run, api)
                    ? new ScheduleSuspendingRunReader(run)
                    : run;
        }
    }

    /** Returns the warning for a restored object that is a suspended schedule of another cluster. */
    static Optional<String> suspensionWarning(ObjectPath path, ObjectNode restored) {
        return SCHEDULE_RESOURCES.contains(path.resource())
                        && restored.at("/spec/suspend").asBoolean()
                        && restored.at("/metadata/annotations").has(SUSPEND_REASON_ANNOTATION)
                ? Optional.of("suspended, because it was " + SUSPEND_REASON)
                : Optional.empty();
    }

    private static boolean isSchedule(Entry entry) {
        return ObjectPath.parse(entry.path())
                .filter(path -> SCHEDULE_RESOURCES.contains(path.resource()))
                .isPresent();
    }

    @Override
    public byte[] read(Entry entry) {
        byte[] content = delegate.read(entry);
        if (!isSchedule(entry)) {
            return content;
        }
        ObjectNode schedule = ObjectJson.read(entry.path(), content);
        if (!schedule.at("/spec/suspend").asBoolean()) {
            schedule.withObject("/spec").put("suspend", true);
            schedule.withObject("/metadata/annotations").put(SUSPEND_REASON_ANNOTATION, SUSPEND_REASON);
        }
        return ObjectJson.write(schedule);
    }

    @Override
    public VolumeReader open(StoredVolume volume) {
        return delegate.open(volume);
    }

    @Override
    public InputStream open(Entry entry) {
        return isSchedule(entry) ? new ByteArrayInputStream(read(entry)) : delegate.open(entry);
    }

    @Override
    public Run run() {
        return delegate.run();
    }

    @Override
    public Stream<Entry> entries() {
        return delegate.entries();
    }

    @Override
    public void close() {
        delegate.close();
    }
}
