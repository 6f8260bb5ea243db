package io.davit.storage.etcd;

import com.google.protobuf.ByteString;
import io.davit.storage.StoreException;
import io.davit.storage.etcd.connection.Members;
import io.davit.storage.etcd.connection.WatchStream;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/**
 * Requests a progress notification for a watch. For etcd versions without reliable notifications, it writes the marker
 * key to trigger an event instead.
 */
final class ProgressRequester {

    private static final Logger LOG = System.getLogger(ProgressRequester.class.getName());

    private final Members etcdClient;
    private final ByteString prefixKey;

    ProgressRequester(Members etcdClient, ByteString prefixKey) {
        this.etcdClient = etcdClient;
        this.prefixKey = prefixKey;
    }

    void requestProgress(WatchStream stream) {
        try {
            if (!stream.askProgress()) {
                etcdClient.write(
                        KVGrpc.getPutMethod(),
                        PutRequest.newBuilder().setKey(prefixKey).build());
            }
        } catch (StoreException e) {
            LOG.log(Level.DEBUG, "could not request a watch progress notification: " + e.getMessage(), e);
        }
    }
}
