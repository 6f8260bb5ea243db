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

    private static final int CONNECTION_COUNT = 16;
    private static final String CONFIG_MAPS_PATH_SUFFIX = "/configmaps";
    private static final String NAMESPACE_PATH_PREFIX = "/api/v1/namespaces/";
    private static final String RBAC_API_PATH = "/apis/rbac.authorization.k8s.io/v1/namespaces/default";

    private final ServerProcess process;
    private final LoadTarget adminTarget;
    private final LoadTarget readerTarget;
    private final AtomicInteger createdCount = new AtomicInteger();

    private SecuredServer(ServerProcess process) {
        this.process = process;
        // a local server that the benchmark started, so its certificate is not verified
        this.adminTarget = new LoadTarget(process.address(), "admin", null, CONNECTION_COUNT, process.usage());
        this.readerTarget = new LoadTarget(process.address(), "reader", null, CONNECTION_COUNT, process.usage());
    }

    /**
     * Starts the server.
     *
     * @param name the base name of its files
     * @param bindingCount the number of role bindings, including the reader's
     */
    static SecuredServer start(
            BenchOptions options, Path directory, String name, int bindingCount, List<String> arguments) {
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
        server.createRoleBindings(bindingCount);
        server.adminTarget
                .create(NAMESPACE_PATH_PREFIX + "default" + CONFIG_MAPS_PATH_SUFFIX, Payload.configMap("one"))
                .block(LoadTarget.TIMEOUT);
        return server;
    }

    private void createRoleBindings(int bindingCount) {
        createAsAdmin(RBAC_API_PATH + "/roles", """
                {"metadata":{"name":"reader"},"rules":[{"apiGroups":[""],"resources":["configmaps"],"verbs":["get"]}]}""").block(LoadTarget.TIMEOUT);
        Flux.range(0, bindingCount)
                .flatMap(
                        number -> createAsAdmin(RBAC_API_PATH + "/rolebindings", roleBindingJson(number)),
                        CONNECTION_COUNT)
                .blockLast(LoadTarget.TIMEOUT.multipliedBy(5));
    }

    private static String roleBindingJson(int number) {
        return """
                {"metadata":{"name":"binding-%d"},"roleRef":{"apiGroup":"rbac.authorization.k8s.io","kind":"Role","name":"reader"},\
                "subjects":[{"apiGroup":"rbac.authorization.k8s.io","kind":"User","name":"%s"}]}""".formatted(number, number == 0 ? "reader" : "user-" + number);
    }

    /** Creates an object. */
    Mono<Void> createAsAdmin(String path, String object) {
        return adminTarget.create(path, object.getBytes(StandardCharsets.UTF_8));
    }

    /** Measures concurrent GETs as the reader. */
    LoadResult measureReads(BenchOptions options) {
        return ClosedLoopLoad.run(
                process.usage(),
                CONNECTION_COUNT,
                roundDuration(options),
                client -> readerTarget.get(NAMESPACE_PATH_PREFIX + "default" + CONFIG_MAPS_PATH_SUFFIX + "/one"));
    }

    /** Measures creates as the administrator. */
    LoadResult measureCreates(Duration time, String namespace, int clients) {
        return ClosedLoopLoad.run(
                process.usage(),
                clients,
                time,
                client -> Mono.defer(() -> adminTarget.create(
                        NAMESPACE_PATH_PREFIX + namespace + CONFIG_MAPS_PATH_SUFFIX,
                        Payload.configMap("made-" + createdCount.getAndIncrement()))));
    }

    /** Returns the duration of each round. */
    static Duration roundDuration(BenchOptions options) {
        return options.measurementTime().dividedBy(10);
    }

    @Override
    public void close() {
        adminTarget.close();
        readerTarget.close();
        process.close();
    }
}
