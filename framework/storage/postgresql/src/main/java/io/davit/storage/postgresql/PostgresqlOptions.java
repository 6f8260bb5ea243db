package io.davit.storage.postgresql;

import io.davit.storage.StoreException;
import java.util.Map;
import java.util.Properties;
import org.postgresql.Driver;

/**
 * The location of a store.
 *
 * @param url a JDBC URL, whose parameters take precedence over the properties
 * @param properties connection properties of the driver, such as {@code user} and {@code password}
 * @param schema the name of the store's schema
 */
public record PostgresqlOptions(String url, Map<String, String> properties, String schema) {

    public static final String DEFAULT_SCHEMA = "davit";
    public static final String URL_PREFIX = "jdbc:postgresql:";

    /** Server-side prepared statements are off, because a pooler in transaction mode may not support them. */
    private static final Map<String, String> DEFAULT_PROPERTIES = Map.of(
            "ApplicationName", "davit-store",
            "prepareThreshold", "0",
            "targetServerType", "preferPrimary",
            "connectTimeout", "3",
            "tcpKeepAlive", "true",
            "logServerErrorDetail", "false");

    private static final String SOCKET_TIMEOUT_SECONDS = "10";

    public PostgresqlOptions {
        properties = Map.copyOf(properties);
        Schema.requireValidName(schema);
        // The driver would log a malformed URL with its password.
        if (!withoutParameters(url).matches(URL_PREFIX + "(//[^/@;=]*/)?[^/@;=]*")) {
            throw invalidUrl();
        }
    }

    Properties driverProperties() {
        Properties defaults = new Properties();
        defaults.putAll(DEFAULT_PROPERTIES);
        defaults.putAll(properties);
        Properties all = Driver.parseURL(url, defaults);
        if (all == null) {
            throw invalidUrl();
        }
        all.setProperty("socketTimeout", SOCKET_TIMEOUT_SECONDS);
        return all;
    }

    /** Returns the URL without its parameters, which may include the password. */
    String address() {
        return withoutParameters(url);
    }

    private static String withoutParameters(String url) {
        return url.split("\\?", 2)[0];
    }

    private static StoreException invalidUrl() {
        return new StoreException("the URL of the database must have the form " + URL_PREFIX
                + "//HOST:PORT/DATABASE?NAME=VALUE, with percent-encoded values");
    }

    @Override
    public String toString() {
        return "the schema " + schema + " of " + address();
    }
}
