package io.davit.console;

import io.davit.storage.Store;
import java.time.Clock;

/**
 * Where the console keeps its sessions. Servers that share a store share the sessions.
 *
 * @param clusterId a digest that identifies the cluster; a session is valid only with the ID that it was created with
 */
record ConsoleStorage(Store store, String clusterId, Clock clock) {

    /** No API resource has this prefix. */
    static final String KEY_PREFIX = "/registry/davit/console/";
}
