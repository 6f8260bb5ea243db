package com.example.schema;

import static io.davit.operator.Resources.name;
import static io.davit.operator.Resources.text;

import io.davit.operator.Cleanup;
import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Reported;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.net.URI;
import java.util.Optional;
import java.util.UUID;

/** Creates a database schema, and a Secret with its credentials. */
@Operator
class Schemas {

    private final MySql mysql;

    Schemas(MySql mysql) {
        this.mysql = mysql;
    }

    /** Keeps an existing password. */
    @Desired
    Secret login(Schema schema, Optional<Secret> login) {
        String password = login.map(it -> text(it, "password")).orElse(UUID.randomUUID().toString());
        return new SecretBuilder()
                .addToStringData("user", id(schema))
                .addToStringData("password", password)
                .build();
    }

    @External
    URI database(Schema schema, Secret login) {
        return mysql.ensure(id(schema), schema.getSpec().encoding(), text(login, "password"));
    }

    @Cleanup
    void drop(Schema schema) {
        mysql.drop(id(schema));
    }

    @Reported
    Schema.Status status(Schema schema, URI database, Secret login) {
        return new Schema.Status(database.toString(), name(login));
    }

    /** Two namespaces may have schemas of the same name. */
    private static String id(Schema schema) {
        return schema.getMetadata().getNamespace() + "." + name(schema);
    }
}
