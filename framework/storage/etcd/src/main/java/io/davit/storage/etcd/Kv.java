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

/** The store's words in those of etcd, and back. */
final class Kv {

    private final KeySpace keys;

    Kv(KeySpace keys) {
        this.keys = keys;
    }

    Entry entry(KeyValue found) {
        return new Entry(
                keys.ours(found.getKey()),
                found.getValue().toByteArray(),
                found.getCreateRevision(),
                found.getModRevision());
    }

    /** The entry that a read of one key has found. */
    Optional<Entry> first(RangeResponse found) {
        return found.getKvsList().stream().findFirst().map(this::entry);
    }

    /** Without writes to the mark, which only move the revision on. */
    List<Change> changes(List<Event> events) {
        return events.stream()
                .filter(event -> !event.getKv().getKey().equals(keys.mark()))
                .map(this::change)
                .toList();
    }

    private Change change(Event event) {
        KeyValue written = event.getKv();
        return new Change(
                keys.ours(written.getKey()),
                written.getModRevision(),
                event.getType() == Event.EventType.DELETE ? null : entry(written),
                event.hasPrevKv() ? entry(event.getPrevKv()) : null);
    }

    /** Writes the key, or deletes it, if nobody has since {@code expected}; else reads it. */
    static TxnRequest compareAndSet(ByteString key, long expected, byte @Nullable [] value) {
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
