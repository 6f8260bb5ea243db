package io.davit.app.up;

import io.davit.app.cli.Logging;
import io.davit.app.server.RunningServer;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.pki.Pem;
import io.davit.storage.embedded.NativeLibrary;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.springframework.util.FileSystemUtils;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

/**
 * {@code davit train}: the training run for the JVM's AOT cache. Starts a server, serves each kind of request, and
 * stops.
 *
 * @see <a href="https://openjdk.org/jeps/514">JEP 514</a>
 */
@Command(name = "train", hidden = true, mixinStandardHelpOptions = true)
public final class TrainCommand implements Callable<Integer> {

    private static final String TOKEN = UUID.randomUUID().toString();
    private static final String NAMESPACE_PATH = "/api/v1/namespaces/train";
    private static final String JSON_MEDIA_TYPE = "application/json";
    private static final String TABLE_MEDIA_TYPE = "application/json;as=Table;v=v1;g=meta.k8s.io,application/json";
    private static final int ROUND_COUNT = 200;
    private static final long TIMEOUT_NANOS = 20_000_000_000L;

    @Parameters(
            paramLabel = "DIR",
            arity = "0..1",
            description = "Gets the native library, for starts with it on java.library.path.")
    private @Nullable Path nativeLibraryDirectory;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Logging.setVerbosity(0);
        if (nativeLibraryDirectory != null) {
            NativeLibrary.unpackInto(nativeLibraryDirectory);
        }
        Path directory = Files.createTempDirectory("davit-train");
        Path data = directory.resolve("data");
        Path tokens = Files.writeString(directory.resolve("tokens"), TOKEN + ",train,1,system:masters\n");
        try (RunningServer runningServer =
                        startServer("--data", data.toString(), "--port", "0", "--token-auth-file", tokens.toString());
                KubernetesClient client = createClient(runningServer)) {
            var _ = runningServer.awaitReady();
            exerciseApi(client);
        } finally {
            FileSystemUtils.deleteRecursively(directory);
        }
        return ExitCode.OK;
    }

    /** Starts the server through the command line, so that the cache covers the real startup path. */
    private static RunningServer startServer(String... flags) {
        UpCommand up = new UpCommand();
        var _ = new CommandLine(up).parseArgs(flags);
        return up.start().server();
    }

    private static void exerciseApi(KubernetesClient client) throws InterruptedException {
        for (String path :
                List.of("/healthz", "/version", "/api", "/apis", "/api/v1", "/apis/apps/v1", "/openapi/v3")) {
            get(client, path, JSON_MEDIA_TYPE);
        }
        send(client, "POST", "/api/v1/namespaces", """
                {"apiVersion":"v1","kind":"Namespace","metadata":{"name":"train"}}""");
        for (int i = 0; i < ROUND_COUNT; i++) {
            send(client, "POST", NAMESPACE_PATH + "/configmaps", """
                    {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"c%d","labels":{"a":"b"}},"data":{"k":"v"}}""".formatted(i));
            get(client, NAMESPACE_PATH + "/configmaps/c" + i, JSON_MEDIA_TYPE);
        }
        send(client, "POST", "/apis/apps/v1/namespaces/train/deployments", """
                {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"d"},"spec":{"selector":{"matchLabels":{"a":"b"}},\
                "template":{"metadata":{"labels":{"a":"b"}},"spec":{"containers":[{"name":"c","image":"i"}]}}}}""");
        awaitPod(client);
        get(client, NAMESPACE_PATH + "/configmaps?limit=10", JSON_MEDIA_TYPE);
        get(client, NAMESPACE_PATH + "/configmaps", TABLE_MEDIA_TYPE);
        get(client, NAMESPACE_PATH + "/configmaps?watch=true&timeoutSeconds=1", JSON_MEDIA_TYPE);
        send(client, "DELETE", NAMESPACE_PATH + "/configmaps/c0", "");
    }

    /** Waits for the Deployment's pod, so that every controller involved has run. */
    private static void awaitPod(KubernetesClient client) throws InterruptedException {
        String running = NAMESPACE_PATH + "/pods?fieldSelector=status.phase=Running";
        long end = System.nanoTime() + TIMEOUT_NANOS;
        while (!get(client, running, JSON_MEDIA_TYPE).contains("simulated://") && System.nanoTime() < end) {
            Thread.sleep(100);
        }
    }

    private static String get(KubernetesClient client, String path, String accept) {
        return execute(client, newRequest(client, path).header("Accept", accept));
    }

    private static void send(KubernetesClient client, String method, String path, String body) {
        execute(client, newRequest(client, path).method(method, JSON_MEDIA_TYPE, body));
    }

    private static HttpRequest.Builder newRequest(KubernetesClient client, String path) {
        return client.getHttpClient().newHttpRequestBuilder().uri(client.getMasterUrl() + path.substring(1));
    }

    private static String execute(KubernetesClient client, HttpRequest.Builder request) {
        return client.getHttpClient()
                .sendAsync(request.build(), String.class)
                .join()
                .body();
    }

    /**
     * Uses the same HTTP client library as the controllers. Otherwise the cache would load a second library's classes
     * into every server.
     */
    private static KubernetesClient createClient(RunningServer runningServer) {
        String caData = Pem.certificates(
                List.of(runningServer.server().options().keyring().authority()));
        return new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(Config.empty())
                        .withMasterUrl(runningServer.address().toString())
                        .withCaCertData(Base64.getEncoder().encodeToString(caData.getBytes(StandardCharsets.US_ASCII)))
                        .withOauthToken(TOKEN)
                        .build())
                .withKubernetesSerialization(new KubernetesJson().serialization())
                .build();
    }
}
