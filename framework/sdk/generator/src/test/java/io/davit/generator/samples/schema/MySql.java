package io.davit.generator.samples.schema;

import java.net.URI;

interface MySql {

    URI ensure(String schema, String encoding, String user, String password);

    void drop(String schema);
}
