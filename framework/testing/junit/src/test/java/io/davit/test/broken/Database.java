package io.davit.test.broken;

import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.stereotype.Component;

/** A fake external system in which a usable account takes two calls. */
@Component
class Database {

    private final Set<String> users = ConcurrentHashMap.newKeySet();
    private final Set<String> grants = ConcurrentHashMap.newKeySet();

    boolean exists(String user) {
        return users.contains(user);
    }

    void create(String user) {
        users.add(user);
    }

    void grant(String user) {
        grants.add(user);
    }

    void drop(String user) throws SQLException {
        grants.remove(user);
        users.remove(user);
    }
}
