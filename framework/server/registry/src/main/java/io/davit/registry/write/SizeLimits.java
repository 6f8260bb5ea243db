package io.davit.registry.write;

import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;

/**
 * How large objects may be, in bytes as they are stored: every request and every write that follows handles all of them. More fits here
 * than on a cluster on etcd, but whoever moves on must know.
 *
 * @see <a href="https://etcd.io/docs/v3.6/dev-guide/limit/">etcd, system limits</a>
 */
final class SizeLimits {

    /** As much as a request may bring. */
    private static final int MOST = 3 * 1024 * 1024;

    /** What an update may add, so that a status or a finalizer finds its place in the largest of objects. */
    private static final int ROOM_TO_GROW = 64 * 1024;

    private static final int MOST_ON_ETCD = 3 * 1024 * 1024 / 2;

    private volatile boolean asOnEtcd;

    /** From now on refuses what a cluster on etcd would refuse, rather than to warn of it. */
    void refuseAsOnEtcd() {
        asOnEtcd = true;
    }

    void checkNew(byte[] stored, WriteOptions options) {
        check(stored, MOST, options);
    }

    void checkUpdate(byte[] stored, WriteOptions options) {
        check(stored, MOST + ROOM_TO_GROW, options);
    }

    private void check(byte[] stored, int most, WriteOptions options) {
        if (stored.length > most) {
            throw new ApiException(
                    Reason.REQUEST_ENTITY_TOO_LARGE,
                    "Request entity too large: the object takes " + stored.length
                            + " bytes with its defaults and managed fields, limit is " + most);
        }
        if (stored.length > MOST_ON_ETCD) {
            if (asOnEtcd && !options.dryRun()) {
                throw new ApiException(Reason.UNKNOWN, "etcdserver: request is too large");
            }
            options.warn()
                    .accept("the object takes " + stored.length + " bytes: clusters on etcd refuse more than "
                            + MOST_ON_ETCD);
        }
    }
}
