package io.davit.apiserver.replicas;

import java.net.URI;
import java.net.http.HttpClient;
import org.jspecify.annotations.Nullable;

/** Several servers on one store, by number, which can be killed and started again. */
interface ServerCluster extends AutoCloseable {

    int count();

    /** Null while the server is away. */
    @Nullable
    URI url(int index);

    void kill(int index);

    void start(int index);

    /** Trusts all of them. */
    HttpClient client();

    @Override
    void close();
}
