package io.davit.operator.runtime.boot;

import java.nio.file.Path;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A bean that is present if the operators use the application's own API server.
 *
 * @param sharedStore whether other replicas may use the same store, and so need a leader
 * @param storeHome the data directory of a store that is not shared, in which the operators may also keep files
 * @param lastRewind returns an ID that changes whenever the store may have gone back in time, and is empty before that
 */
public record OwnServer(boolean sharedStore, @Nullable Path storeHome, Supplier<String> lastRewind) {}
