package io.davit.app.jvm;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.app.cli.CommandException;
import io.davit.pki.ClientTls;
import io.davit.pki.Credential;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/** Starts API servers in this JVM one after another, as a test suite does. */
public final class WarmStart {

    private static final int DISCARDED_STARTUP_SAMPLES = 5;
    private static final int MAX_WARM_UP_ITERATIONS = 12;
    private static final Duration MAX_WARM_UP_DURATION = Duration.ofSeconds(6);
    private static final String DISCOVERY_MEDIA_TYPE =
            "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";
    private static final String CRD_PATH = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final String SAMPLE_CRD_JSON = """
            {"metadata":{"name":"rehearsals.example.com"},"spec":{"group":"example.com","scope":"Namespaced",\
            "names":{"plural":"rehearsals","kind":"Rehearsal"},"versions":[{"name":"v1","served":true,"storage":true,\
            "schema":{"openAPIV3Schema":{"type":"object","properties":{"size":{"type":"integer"}}}}}]}}""";

    private WarmStart() {}

    /** Returns the median time from start to first response, in seconds. */
    public static double medianStartupSeconds(int starts) throws IOException, InterruptedException {
        double[] seconds = new double[starts];
        for (int i = -DISCARDED_STARTUP_SAMPLES; i < starts; i++) {
            double once = measureStartupSeconds(WarmStart::newKeyring, false);
            if (i >= 0) {
                seconds[i] = once;
            }
        }
        Arrays.sort(seconds);
        return seconds[starts / 2];
    }

    /** Warms up the JIT compiler with the operations that tests perform. */
    public static void warmUp() throws IOException, InterruptedException {
        Keyring keyring = newKeyring();
        long end = System.nanoTime() + MAX_WARM_UP_DURATION.toNanos();
        for (int i = 0; i < MAX_WARM_UP_ITERATIONS && System.nanoTime() - end < 0; i++) {
            var _ = measureStartupSeconds(() -> keyring, true);
        }
    }

    private static Keyring newKeyring() {
        return Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
    }

    private static double measureStartupSeconds(Supplier<Keyring> keyringSupplier, boolean createsCrd)
            throws IOException, InterruptedException {
        long startTime = System.nanoTime();
        Keyring keyring = keyringSupplier.get();
        Credential user = createsCrd ? keyring.client("rehearsal", List.of(Keyring.ADMINISTRATORS)) : null;
        try (Store store = MemoryStore.create();
                DavitServer server = DavitServer.start(DavitServerOptions.of(store, keyring));
                HttpClient client = HttpClient.newBuilder()
                        .sslContext(ClientTls.trusting(List.of(keyring.authority()), user))
                        .build()) {
            send(client, HttpRequest.newBuilder(server.url().resolve("/readyz")));
            double seconds = (System.nanoTime() - startTime) / 1e9;
            if (createsCrd) {
                send(
                        client,
                        HttpRequest.newBuilder(server.url().resolve(CRD_PATH))
                                .header("Content-Type", "application/json")
                                .POST(BodyPublishers.ofString(SAMPLE_CRD_JSON)));
                send(
                        client,
                        HttpRequest.newBuilder(server.url().resolve("/apis")).header("Accept", DISCOVERY_MEDIA_TYPE));
            }
            return seconds;
        }
    }

    private static void send(HttpClient client, HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response = client.send(request.build(), BodyHandlers.ofString());
        if (response.statusCode() >= 300) {
            throw new CommandException(
                    "unexpected warm-up response to " + response.uri().getPath() + ": " + response.body());
        }
    }
}
