package io.davit.apiserver.replicas;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.security.StaticToken;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.registry.request.Caller;
import io.davit.storage.etcd.EtcdOptions;
import io.davit.storage.etcd.EtcdStore;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Runs a server on etcd in a child process, which prints its port and exits with its parent. */
final class ServerMain {

    static final String READY_PREFIX = "port ";

    /** Allows for a heavily loaded machine. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofMinutes(1);

    private ServerMain() {}

    /** @param args the comma-separated etcd URLs, and the certificate directory */
    public static void main(String[] args) throws IOException {
        Keyring keyring = Keyring.in(Path.of(args[1]), HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
        URI[] urls = Stream.of(args[0].split(",")).map(URI::create).toArray(URI[]::new);
        EtcdStore store = EtcdStore.open(EtcdOptions.at(urls), CONNECT_TIMEOUT, System.out::println);
        store.whenLost(cause -> Runtime.getRuntime().halt(1));
        DavitServer server = DavitServer.start(DavitServerOptions.of(store, keyring)
                .withTokens(
                        List.of(new StaticToken(InProcessServers.ADMIN_TOKEN, Caller.of("admin", "system:masters")))));
        System.out.println(READY_PREFIX + server.port());
        while (System.in.read() >= 0) {
            // Wait until the parent exits.
        }
        Runtime.getRuntime().halt(0);
    }
}
