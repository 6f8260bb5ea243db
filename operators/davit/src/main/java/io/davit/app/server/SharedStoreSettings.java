package io.davit.app.server;

import io.davit.admin.membership.MemberSettings;
import io.davit.apiserver.replicas.StoredKeys;
import io.davit.assembly.LeaderLeases;
import io.davit.storage.etcd.EtcdOptions;
import io.davit.storage.postgresql.PostgresqlOptions;
import org.jspecify.annotations.Nullable;

/**
 * The settings for sharing a store with other servers. Exactly one of the first three is not null.
 *
 * @param etcd an external etcd
 * @param member the server's own etcd member
 * @param postgresql a PostgreSQL database
 * @param leases the leader election settings
 */
public record SharedStoreSettings(
        @Nullable EtcdOptions etcd,
        @Nullable MemberSettings member,
        @Nullable Postgresql postgresql,
        LeaderLeases leases) {

    public record Postgresql(PostgresqlOptions options, StoredKeys keys) {}
}
