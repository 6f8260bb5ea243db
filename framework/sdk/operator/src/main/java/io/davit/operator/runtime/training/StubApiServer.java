package io.davit.operator.runtime.training;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Serves one {@link SampleOperator.Sample} on the loopback interface, and echoes writes without storing them. */
final class StubApiServer implements AutoCloseable {

    static final String HOST = "127.0.0.1";

    private static final String SAMPLE = """
            {"apiVersion":"training.davit.io/v1","kind":"Sample","spec":{"text":"a"},"status":{"observedGeneration":-1},\
            "metadata":{"namespace":"default","name":"a","uid":"a","generation":1,"resourceVersion":"1"}}""";

    private static final String CONFIG_MAP = """
            {"apiVersion":"v1","kind":"ConfigMap","data":{"text":"a"},\
            "metadata":{"namespace":"default","name":"a","uid":"b","resourceVersion":"2","managedFields":[\
            {"manager":"samples.training.davit.io","operation":"Apply","fieldsV1":{"f:data":{"f:text":{}}}}]}}""";

    private final Vertx vertx = Vertx.vertx(new VertxOptions()
            .setEventLoopPoolSize(1)
            .setMaxEventLoopExecuteTime(Long.MAX_VALUE)
            .setFileSystemOptions(
                    new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false)));

    private final CountDownLatch reconciled = new CountDownLatch(1);

    /** Starts the server on a free port, and returns its URL. */
    String start() {
        int port = vertx.createHttpServer()
                .requestHandler(request -> request.bodyHandler(body -> respond(request, body)))
                .listen(0, HOST)
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .actualPort();
        return "http://" + HOST + ":" + port;
    }

    boolean awaitReconciled(Duration timeout) throws InterruptedException {
        return reconciled.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void respond(HttpServerRequest request, Buffer body) {
        HttpServerResponse response = request.response().putHeader("Content-Type", "application/json");
        String path = request.path();
        if (request.method().equals(HttpMethod.PATCH) && path.contains("/configmaps/")) {
            response.end(CONFIG_MAP);
        } else if (!request.method().equals(HttpMethod.GET)) {
            response.end(body);
            if (path.endsWith("/status") && body.toString().contains("\"Reconciled\"")) {
                reconciled.countDown();
            }
        } else if (request.getParam("watch") != null) {
            response.setChunked(true).write("\n");
        } else if (path.contains("/leases/")) {
            response.setStatusCode(404).end();
        } else {
            response.end("{\"metadata\":{\"resourceVersion\":\"1\"},\"items\":[%s]}"
                    .formatted(path.endsWith("/samples") ? SAMPLE : ""));
        }
    }

    @Override
    public void close() {
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }
}
