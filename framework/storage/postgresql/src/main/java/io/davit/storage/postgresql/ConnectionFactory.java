package io.davit.storage.postgresql;

import java.sql.Connection;
import java.sql.SQLException;

/** Opens the physical connections of a store. Both methods are called for each one, so their settings may change. */
public interface ConnectionFactory {

    JdbcUrl url();

    /** @param url the result of {@link #url}, or one of its {@linkplain JdbcUrl#eachHost hosts} */
    Connection connect(JdbcUrl url) throws SQLException;
}
