package io.davit.registry.write;

import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;

/**
 * Limits the stored size of objects, which affects the cost of every later request. The limit is higher than etcd's, so
 * a warning flags objects that would not fit in an etcd-backed cluster.
 *
 * @see <a href="https://etcd.io/docs/v3.6/dev-guide/limit/">etcd, system limits</a>
 */
final class SizeLimits {

    /** The maximum size of a request body. */
    private static final int MAX_BODY_BYTES = 3 * 1024 * 1024;

    /** The headroom for updates, so that a status or finalizer can be added to an object of the maximum size. */
    private static final int UPDATE_HEADROOM_BYTES = 64 * 1024;

    private static final int MAX_ETCD_BYTES = 3 * 1024 * 1024 / 2;

    private volatile boolean etcdLimitEnforced;

    /** Rejects objects that exceed etcd's limit, instead of warning about them. */
    void enforceEtcdLimit() {
        etcdLimitEnforced = true;
    }

    void checkCreate(byte[] stored, WriteOptions options) {
        check(stored, MAX_BODY_BYTES, options);
    }

    void checkUpdate(byte[] stored, WriteOptions options) {
        check(stored, MAX_BODY_BYTES + UPDATE_HEADROOM_BYTES, options);
    }

    private void check(byte[] stored, int max, WriteOptions options) {
        if (stored.length > max) {
            throw new ApiException(
                    Reason.REQUEST_ENTITY_TOO_LARGE,
                    "Request entity too large: the object is " + stored.length
                            + " bytes with its defaults and managed fields, limit is " + max);
        }
        if (stored.length > MAX_ETCD_BYTES) {
            if (etcdLimitEnforced && !options.dryRun()) {
                throw new ApiException(Reason.UNKNOWN, "etcdserver: request is too large");
            }
            options.warn()
                    .accept("the object is " + stored.length + " bytes: etcd-backed clusters reject more than "
                            + MAX_ETCD_BYTES);
        }
    }
}
