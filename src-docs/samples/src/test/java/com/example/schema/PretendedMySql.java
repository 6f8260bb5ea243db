package com.example.schema;

import java.net.URI;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Remembers the schemas instead of making them. */
class PretendedMySql extends MySql {

    final Map<String, String> passwords = new ConcurrentHashMap<>();
    volatile String rejection;

    PretendedMySql() {
        super(null, "jdbc:mysql://test/");
    }

    @Override
    URI ensure(String schema, String encoding, String password) {
        if (rejection != null) throw new IllegalStateException(rejection);
        passwords.put(schema, password);
        return URI.create("mysql://test/" + schema);
    }

    @Override
    void drop(String schema) {
        passwords.remove(schema);
    }
}
