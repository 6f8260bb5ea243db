package com.example.schema;

import java.net.URI;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Creates schemas, each with a user of the same name. Every call is idempotent.
 *
 * <p>A schema has the name of a Kubernetes object, so it needs no escaping; everything else is a parameter.
 */
@Component
class MySql {

    private final JdbcClient jdbc;
    private final URI server;

    MySql(JdbcClient jdbc, @Value("${spring.datasource.url}") String url) {
        this.jdbc = jdbc;
        this.server = URI.create(url.replaceFirst("^jdbc:", ""));
    }

    URI ensure(String schema, String encoding, String password) {
        run("CREATE SCHEMA IF NOT EXISTS `%s`".formatted(schema));
        run("ALTER SCHEMA `%s` CHARACTER SET ?".formatted(schema), encoding);
        run("CREATE USER IF NOT EXISTS ?", schema);
        run("ALTER USER ? IDENTIFIED BY ?", schema, password);
        run("GRANT ALL ON `%s`.* TO ?".formatted(schema), schema);
        return server.resolve("/" + schema);
    }

    void drop(String schema) {
        run("DROP SCHEMA IF EXISTS `%s`".formatted(schema));
        run("DROP USER IF EXISTS ?", schema);
    }

    private void run(String sql, Object... parameters) {
        jdbc.sql(sql).params(parameters).update();
    }
}
