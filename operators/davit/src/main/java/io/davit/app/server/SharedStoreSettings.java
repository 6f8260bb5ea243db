package io.davit.app.server;

import io.davit.admin.membership.MemberSettings;
import io.davit.assembly.LeaderLeases;
import io.davit.storage.etcd.EtcdOptions;
import org.jspecify.annotations.Nullable;

/**
 * The settings for sharing an etcd store with other servers.
 *
 * @param etcd the external etcd; null if the server runs its own etcd member
 * @param member the settings for that member; null for external etcd
 * @param leases the leader election settings
 */
public record SharedStoreSettings(
        @Nullable EtcdOptions etcd, @Nullable MemberSettings member, LeaderLeases leases) {}
