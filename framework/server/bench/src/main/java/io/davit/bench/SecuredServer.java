package io.davit.bench;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** An in-memory API server with an administrator and a user who may only read ConfigMaps. */
final class SecuredServer implements AutoCloseable {

    private static final int CONNECTIONS = 16;
    private static final String CONFIG_MAPS = "/configmaps";
    private static final String NAMESPACE = "/api/v1/namespaces/";
    private static final String RBAC_API = "/apis/rbac.authorization.k8s.io/v1/namespaces/default";

    private final ServerProcess process;
    private final LoadTarget administrator;
    private final LoadTarget reader;
    private final AtomicInteger createdCount = new AtomicInteger();

    private SecuredServer(ServerProcess process) {
        this.process = process;
        // a local server that the benchmark started, so its certificate is not verified
        this.administrator = new LoadTarget(process.address(), "admin", null, CONNECTIONS, process.usage());
        this.reader = new LoadTarget(process.address(), "reader", null, CONNECTIONS, process.usage());
    }

    /**
     * Starts the server.
     *
     * @param name the base name of its files
     * @param bindings the number of role bindings, including the reader's
     */
    static SecuredServer start(
            BenchOptions options, Path directory, String name, int bindings, List<String> arguments) {
        Path tokens = directory.resolve(name + ".csv");
        try {
            Files.writeString(tokens, "admin,admin,admin,\"system:masters\"\nreader,reader,reader\n");
        } catch (IOException e) {
            throw new BenchException("cannot write " + tokens + ": " + e.getMessage(), e);
        }
        List<String> command = new ArrayList<>(options.serverCommand());
        command.addAll(List.of("--in-memory", "--port", "0", "--token-auth-file", tokens.toString()));
        command.addAll(
                List.of("--kubeconfig", directory.resolve(name + ".kubeconfig").toString()));
        command.addAll(arguments);
        SecuredServer server = new SecuredServer(ServerProcess.start(command, directory.resolve(name + ".err")));
        server.createRoleBindings(bindings);
        server.administrator
                .create(NAMESPACE + "default" + CONFIG_MAPS, Payload.configMap("one"))
                .block(LoadTarget.TIMEOUT);
        return server;
    }

    private void createRoleBindings(int bindings) {
        send(RBAC_API + "/roles", """
                {"metadata":{"name":"reader"},"rules":[{"apiGroups":[""],"resources":["configmaps"],"verbs":["get"]}]}""").block(LoadTarget.TIMEOUT);
        Flux.range(0, bindings)
                .flatMap(number -> send(RBAC_API + "/rolebindings", roleBinding(number)), CONNECTIONS)
                .blockLast(LoadTarget.TIMEOUT.multipliedBy(5));
    }

    private static String roleBinding(int number) {
        return """
                {"metadata":{"name":"binding-%d"},"roleRef":{"apiGroup":"rbac.authorization.k8s.io","kind":"Role","name":"reader"},\
                "subjects":[{"apiGroup":"rbac.authorization.k8s.io","kind":"User","name":"%s"}]}""".formatted(number, number == 0 ? "reader" : "user-" + number);
    }

    /** Creates an object. */
    Mono<Void> send(String path, String object) {
        return administrator.create(path, object.getBytes(StandardCharsets.UTF_8));
    }

    /** Measures concurrent GETs as the reader. */
    LoadResult measureReads(BenchOptions options) {
        return ClosedLoopLoad.run(
                process.usage(),
                CONNECTIONS,
                roundDuration(options),
                client -> reader.get(NAMESPACE + "default" + CONFIG_MAPS + "/one"));
    }

    /** Measures creates as the administrator. */
    LoadResult measureCreates(Duration time, String namespace, int clients) {
        return ClosedLoopLoad.run(
                process.usage(),
                clients,
                time,
                client -> Mono.defer(() -> administrator.create(
                        NAMESPACE + namespace + CONFIG_MAPS,
                        Payload.configMap("made-" + createdCount.getAndIncrement()))));
    }

    /** Returns the duration of each round. */
    static Duration roundDuration(BenchOptions options) {
        return options.measurementTime().dividedBy(10);
    }

    @Override
    public void close() {
        administrator.close();
        reader.close();
        process.close();
    }
}
