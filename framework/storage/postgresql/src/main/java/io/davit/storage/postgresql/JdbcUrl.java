package io.davit.storage.postgresql;

import io.davit.storage.StoreException;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The URL of a database, for PostgreSQL's driver or for one that wraps it. Only {@link #text} shows its password. */
public record JdbcUrl(String text) {

    private static final Pattern HOSTS = Pattern.compile("([^/?]*//)([^/?@;=]+)(/.*)");

    /** Server-side prepared statements are off, because a pooler in transaction mode may not support them. */
    private static final Map<String, String> DEFAULT_PROPERTIES = Map.of(
            "ApplicationName", "davit-store",
            "prepareThreshold", "0",
            "connectTimeout", "3",
            "tcpKeepAlive", "true",
            "logServerErrorDetail", "false");

    public JdbcUrl {
        // The driver would log a malformed URL with its password.
        if (text.startsWith(PostgresqlOptions.URL_PREFIX)
                && !withoutParameters(text).matches(PostgresqlOptions.URL_PREFIX + "(//[^/@;=]*/)?[^/@;=]*")) {
            throw malformed();
        }
    }

    /**
     * Connects with the defaults that suit the store.
     *
     * @param properties take precedence over the defaults, and the URL's parameters over both
     */
    public Connection connect(Driver driver, Map<?, ?> properties) throws SQLException {
        Connection connection =
                driver.connect(isWrapped() ? text : withoutParameters(text), driverProperties(properties));
        if (connection == null) {
            throw new StoreException(driver.getClass().getName() + " does not accept the URL " + this);
        }
        return connection;
    }

    Properties driverProperties(Map<?, ?> properties) {
        Properties defaults = new Properties();
        defaults.putAll(DEFAULT_PROPERTIES);
        properties.forEach((name, value) -> defaults.setProperty(String.valueOf(name), String.valueOf(value)));
        Properties all = isWrapped() ? defaults : org.postgresql.Driver.parseURL(text, defaults);
        if (all == null) {
            throw malformed();
        }
        return all;
    }

    /** Returns one URL for each host. */
    public List<JdbcUrl> eachHost() {
        Matcher parts = HOSTS.matcher(text);
        return parts.matches()
                ? Stream.of(parts.group(2).split(","))
                        .map(host -> new JdbcUrl(parts.group(1) + host + parts.group(3)))
                        .toList()
                : List.of(this);
    }

    /** Returns whether both URLs are known to differ in more than their drivers, parameters and default ports. */
    public boolean namesAnotherDatabaseThan(JdbcUrl other) {
        return text.contains("//") && other.text.contains("//") && !location().equals(other.location());
    }

    private String location() {
        return toString().replaceFirst(".*//", "").replaceAll(":5432\\b", "");
    }

    private boolean isWrapped() {
        return !text.startsWith(PostgresqlOptions.URL_PREFIX);
    }

    private static String withoutParameters(String url) {
        return url.split("\\?", 2)[0];
    }

    static StoreException malformed() {
        return new StoreException("the URL of the database must have the form " + PostgresqlOptions.URL_PREFIX
                + "//HOST:PORT/DATABASE?NAME=VALUE, with percent-encoded values");
    }

    /** Returns the URL without anything that may be a password. */
    @Override
    public String toString() {
        return text.replaceFirst("//[^/?]*@", "//").split("[?;&]", 2)[0];
    }
}
