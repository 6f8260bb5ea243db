package io.davit.app.server;

import io.davit.app.cluster.MemberSettings;
import io.davit.storage.etcd.EtcdOptions;
import org.jspecify.annotations.Nullable;

/**
 * How a server shares its objects with others: on etcd.
 *
 * @param etcd null for the etcd that the server brings itself, as a member of a cluster
 * @param member that one; null for none
 * @param leases by which one of the servers acts
 */
public record Sharing(@Nullable EtcdOptions etcd, @Nullable MemberSettings member, LeaderLeases leases) {}
