package io.davit.test.broken;

import io.davit.operator.Cleanup;
import io.davit.operator.External;
import io.davit.operator.Operator;
import java.sql.SQLException;

/** Skips the grant if an earlier call got halfway, and ignores a failed cleanup. */
@Operator
class DatabaseUsers {

    private final Database database;

    DatabaseUsers(Database database) {
        this.database = database;
    }

    @External
    void user(Order order) {
        if (database.exists(order.name())) {
            return;
        }
        database.create(order.name());
        database.grant(order.name());
    }

    @Cleanup
    void drop(Order order) {
        try {
            database.drop(order.name());
        } catch (SQLException e) {
            // Wrongly assumes that the user does not exist.
        }
    }
}
