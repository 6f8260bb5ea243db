package io.davit.operator.runtime.boot;

/**
 * A bean that is present if the operators use the application's own API server.
 *
 * @param sharedStore whether other replicas may use the same store, and so need a leader
 */
public record OwnServer(boolean sharedStore) {}
