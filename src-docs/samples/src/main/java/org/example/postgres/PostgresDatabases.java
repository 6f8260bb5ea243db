package org.example.postgres;

import static io.davit.operator.Resources.name;

import io.davit.operator.Cleanup;
import io.davit.operator.Desired;
import io.davit.operator.Events;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Ready;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.Reported;
import io.davit.operator.Waiting;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.Optional;

/** Creates a database on a {@link PostgresServer}, with an owner of the same name. */
@Operator
class PostgresDatabases {

    private final Sql sql;

    PostgresDatabases(Sql sql) {
        this.sql = sql;
    }

    @Related
    Ref<PostgresServer> server(PostgresDatabase database) {
        return Ref.to(database.getSpec().server());
    }

    @Related
    Ref<Secret> superuser(PostgresDatabase database, PostgresServer server) {
        return Ref.to(name(server, "superuser"));
    }

    @Desired("owner")
    Secret owner(PostgresDatabase database, Optional<Secret> owner) {
        return Credentials.generate(id(database), owner);
    }

    @External
    String url(PostgresDatabase database, @Ready PostgresServer server, Secret superuser, Secret owner,
            Events events) {
        String host = server.getStatus().host();
        boolean created = sql.ensure(host, Credentials.of(superuser), id(database), Credentials.of(owner).password());
        if (created) {
            events.normal(database, "Created", "Created database %s on %s".formatted(id(database), host));
        }
        return "postgresql://" + host + "/" + id(database);
    }

    /** Without a running server, nothing can be dropped: the database stays on the retained volume. */
    @Cleanup
    void drop(PostgresDatabase database, Optional<PostgresServer> server, Optional<Secret> superuser) {
        Optional<String> host = server.filter(it -> !it.isMarkedForDeletion())
                .map(PostgresServer::getStatus)
                .map(PostgresServer.Status::host);
        if (host.isEmpty()) {
            return;
        }
        Secret secret = superuser.orElseThrow(() -> new Waiting("Missing", "the superuser's Secret does not exist"));
        sql.drop(host.get(), Credentials.of(secret), id(database));
    }

    @Reported
    PostgresDatabase.Status status(PostgresDatabase database, String url, Secret owner) {
        return new PostgresDatabase.Status(url, name(owner));
    }

    /** The suffix rules out PostgreSQL's own names, such as {@code postgres}. */
    private static String id(PostgresDatabase database) {
        return name(database, "db");
    }
}
