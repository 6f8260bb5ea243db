package org.example.postgres;

import java.sql.Statement;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.stereotype.Component;

/** Manages databases and their owners. Every call is idempotent. */
@Component
class Sql {

    /** Returns whether the database was created. */
    boolean ensure(String host, Credentials superuser, String name, String password) {
        JdbcTemplate jdbc = connect(host, superuser);
        if (jdbc.queryForList("SELECT 1 FROM pg_roles WHERE rolname = ?", name).isEmpty())
            run(jdbc, "CREATE ROLE %I LOGIN", name);
        run(jdbc, "ALTER ROLE %I PASSWORD %L", name, password);
        boolean absent = jdbc.queryForList("SELECT 1 FROM pg_database WHERE datname = ?", name).isEmpty();
        if (absent) run(jdbc, "CREATE DATABASE %1$I OWNER %1$I", name);
        return absent;
    }

    void drop(String host, Credentials superuser, String name) {
        JdbcTemplate jdbc = connect(host, superuser);
        run(jdbc, "DROP DATABASE IF EXISTS %I WITH (FORCE)", name);
        run(jdbc, "DROP ROLE IF EXISTS %I", name);
    }

    /** DDL takes no parameters, so the server quotes the values. */
    private static void run(JdbcTemplate jdbc, String format, String... values) {
        String statement = jdbc.queryForObject("SELECT format(?, VARIADIC ?::text[])", String.class, format, values);
        // A callback keeps the statement, which may contain a password, out of exception messages.
        jdbc.execute((Statement it) -> it.execute(statement));
    }

    private static JdbcTemplate connect(String host, Credentials user) {
        String url = "jdbc:postgresql://" + host + "/postgres?socketTimeout=60";
        return new JdbcTemplate(new DriverManagerDataSource(url, user.username(), user.password()));
    }
}
