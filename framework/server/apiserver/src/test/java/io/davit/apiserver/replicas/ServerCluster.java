package io.davit.apiserver.replicas;

import java.net.URI;
import java.net.http.HttpClient;
import org.jspecify.annotations.Nullable;

/** Indexed servers that share a store, and can be killed and restarted. */
interface ServerCluster extends AutoCloseable {

    int count();

    /** Returns null while the server is down. */
    @Nullable
    URI url(int index);

    void kill(int index);

    void start(int index);

    /** Returns a client that trusts all servers. */
    HttpClient client();

    @Override
    void close();
}
