package io.davit.etcdfile;

import java.nio.charset.StandardCharsets;

/**
 * A key-value pair at one revision. The value is read from the file on demand.
 *
 * @see <a href="https://etcd.io/docs/latest/learning/api/#key-value-pair">etcd's key-value pair</a>
 */
public final class KeyValue {

    private final SnapshotFile file;
    private final byte[] key;
    private final long createRevision;
    private final long modRevision;
    private final long version;
    private final long lease;
    private final long valueOffset;
    private final int valueSize;

    private KeyValue(
            SnapshotFile file,
            byte[] key,
            long createRevision,
            long modRevision,
            long version,
            long lease,
            long valueOffset,
            int valueSize) {
        this.file = file;
        this.key = key;
        this.createRevision = createRevision;
        this.modRevision = modRevision;
        this.version = version;
        this.lease = lease;
        this.valueOffset = valueOffset;
        this.valueSize = valueSize;
    }

    static KeyValue read(SnapshotFile file, long at, long size) {
        byte[] key = {};
        long createRevision = 0;
        long modRevision = 0;
        long version = 0;
        long lease = 0;
        long valueAt = at;
        int valueSize = 0;
        ProtobufFieldCursor fields = new ProtobufFieldCursor(file, at, size);
        while (fields.next()) {
            switch ((int) fields.fieldNumber()) {
                case 1 -> key = file.readBytes(fields.valueOffset(), fields.size());
                case 2 -> createRevision = fields.value();
                case 3 -> modRevision = fields.value();
                case 4 -> version = fields.value();
                case 5 -> {
                    valueAt = fields.valueOffset();
                    valueSize = fields.size();
                }
                case 6 -> lease = fields.value();
                default -> throw fields.malformedError();
            }
        }
        return new KeyValue(file, key, createRevision, modRevision, version, lease, valueAt, valueSize);
    }

    public String key() {
        return new String(key, StandardCharsets.UTF_8);
    }

    /** Returns the revision at which the key was last created. */
    public long createRevision() {
        return createRevision;
    }

    /** Returns the revision at which this value was written. */
    public long modRevision() {
        return modRevision;
    }

    /** Returns the number of writes to the key since its creation, including the creation. */
    public long version() {
        return version;
    }

    /** Returns the ID of the attached lease, or 0 if there is none. */
    public long lease() {
        return lease;
    }

    /** Returns the size of the value in bytes. */
    public int valueSize() {
        return valueSize;
    }

    /** Reads the value. The snapshot must still be open. */
    public byte[] value() {
        return file.readBytes(valueOffset, valueSize);
    }

    byte[] rawKey() {
        return key;
    }

    /** Returns the approximate offset in the file. */
    long offset() {
        return valueOffset;
    }

    @Override
    public String toString() {
        return key() + " at revision " + modRevision;
    }
}
