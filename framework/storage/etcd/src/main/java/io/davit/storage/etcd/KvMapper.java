package io.davit.storage.etcd;

import com.google.protobuf.ByteString;
import io.davit.storage.Change;
import io.davit.storage.Entry;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts between the store's types and etcd's KV messages. */
final class KvMapper {

    private final KeySpace keySpace;

    KvMapper(KeySpace keySpace) {
        this.keySpace = keySpace;
    }

    Entry toEntry(KeyValue keyValue) {
        return new Entry(
                keySpace.toStoreKey(keyValue.getKey()),
                keyValue.getValue().toByteArray(),
                keyValue.getCreateRevision(),
                keyValue.getModRevision());
    }

    /** Returns the entry from the response to a single-key read. */
    Optional<Entry> firstEntry(RangeResponse response) {
        return response.getKvsList().stream().findFirst().map(this::toEntry);
    }

    /** Converts watch events, skipping writes to the marker key, which only advance the revision. */
    List<Change> toChanges(List<Event> events) {
        return events.stream()
                .filter(event -> !event.getKv().getKey().equals(keySpace.prefixKey()))
                .map(this::toChange)
                .toList();
    }

    private Change toChange(Event event) {
        KeyValue written = event.getKv();
        return new Change(
                keySpace.toStoreKey(written.getKey()),
                written.getModRevision(),
                event.getType() == Event.EventType.DELETE ? null : toEntry(written),
                event.hasPrevKv() ? toEntry(event.getPrevKv()) : null);
    }

    /**
     * Builds a transaction that writes or deletes the key if it is unchanged since {@code expected}, and reads it
     * otherwise.
     */
    static TxnRequest buildCompareAndSetTxn(ByteString key, long expected, byte @Nullable [] value) {
        RequestOp.Builder write = RequestOp.newBuilder();
        if (value == null) {
            write.setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key));
        } else {
            write.setRequestPut(PutRequest.newBuilder().setKey(key).setValue(ByteString.copyFrom(value)));
        }
        return TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(key)
                        .setTarget(Compare.CompareTarget.MOD)
                        .setResult(Compare.CompareResult.EQUAL)
                        .setModRevision(expected))
                .addSuccess(write)
                .addFailure(RequestOp.newBuilder()
                        .setRequestRange(RangeRequest.newBuilder().setKey(key)))
                .build();
    }
}
