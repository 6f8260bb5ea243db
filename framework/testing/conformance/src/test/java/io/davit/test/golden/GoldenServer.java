package io.davit.test.golden;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.security.StaticToken;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.pki.ClientTls;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.pki.Pem;
import io.davit.registry.request.Caller;
import io.davit.storage.Store;
import io.davit.test.TestControllers;
import io.davit.test.TestNodes;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** An API server in this JVM, with the users of the golden cases. */
final class GoldenServer implements AutoCloseable {

    private final Store store;
    private final OperatorClock clock = new OperatorClock(Clock.systemUTC());
    private final DavitServer davitServer;
    private final GoldenClient client;
    private final List<TestControllers.Running> controllers;

    /**
     * @param store closed with the server
     * @param controllers the controllers to run with it
     */
    GoldenServer(Store store, Path users, List<TestControllers> controllers) throws IOException {
        this.store = store;
        Keyring keyring = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
        List<StaticToken> tokens = new ArrayList<>();
        Map<String, String> tokensByUser = new HashMap<>();
        for (String line : Files.readAllLines(users)) {
            String[] parts = line.split(",", 4);
            String groups = parts.length > 3 ? parts[3].replace("\"", "") : "";
            tokens.add(new StaticToken(
                    parts[0],
                    new Caller(
                            parts[1], parts[2], groups.isEmpty() ? List.of() : List.of(groups.split(",")), Map.of())));
            tokensByUser.put(parts[1], parts[0]);
        }
        DavitServerOptions options =
                DavitServerOptions.of(store, keyring).withClock(clock).withTokens(tokens);
        davitServer = DavitServer.start(controllers.isEmpty() ? options : options.withServiceAccounts());
        Config administrator = new ConfigBuilder(Config.empty())
                .withMasterUrl(davitServer.url().toString())
                .withCaCertData(Base64.getEncoder()
                        .encodeToString(
                                Pem.certificates(List.of(keyring.authority())).getBytes(StandardCharsets.US_ASCII)))
                .withOauthToken(tokensByUser.get("admin"))
                .build();
        this.controllers = controllers.stream()
                .map(each -> each.start(administrator, TestNodes.NONE, clock, keyring.signer()))
                .toList();
        client = new GoldenClient(
                davitServer.url(), ClientTls.trusting(List.of(keyring.authority()), null), tokensByUser);
    }

    GoldenClient client() {
        return client;
    }

    /** Advances the clock of the server and its controllers. No other case may run concurrently. */
    void advanceClock(Duration by) {
        clock.advance(by);
    }

    @Override
    public void close() {
        controllers.forEach(TestControllers.Running::close);
        davitServer.close();
        store.close();
    }
}
