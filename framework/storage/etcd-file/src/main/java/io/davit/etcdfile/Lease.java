package io.davit.etcdfile;

import java.time.Duration;

/**
 * An etcd lease.
 *
 * @param timeToLive the lease's TTL, counted from its grant or last keep-alive
 */
public record Lease(long id, Duration timeToLive) {

    static Lease read(SnapshotFile file, long at, long size) {
        long id = 0;
        long seconds = 0;
        ProtobufFieldCursor fields = new ProtobufFieldCursor(file, at, size);
        while (fields.next()) {
            if (fields.fieldNumber() == 1) {
                id = fields.value();
            } else if (fields.fieldNumber() == 2) {
                seconds = fields.value();
            }
        }
        return new Lease(id, Duration.ofSeconds(seconds));
    }
}
