package io.davit.hpa.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.hpa.ServerProcess;
import io.davit.hpa.http.Endpoint;
import io.davit.port.FreePort;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Debian's RabbitMQ on loopback, with its management API. */
final class RabbitMqServer implements AutoCloseable {

    private final int port;
    private final ServerProcess portMapper;
    private final ServerProcess broker;

    RabbitMqServer(Path directory, int port) throws IOException {
        this.port = port;
        String mapperPort = Integer.toString(FreePort.next());
        Path configuration = Files.writeString(directory.resolve("rabbitmq.conf"), """
                listeners.tcp = none
                distribution.listener.interface = 127.0.0.1
                management.tcp.ip = 127.0.0.1
                management.tcp.port = %d
                collect_statistics_interval = 500
                default_user = app
                default_pass = p@ss
                """.formatted(port));
        ProcessBuilder command = new ProcessBuilder("/usr/lib/rabbitmq/bin/rabbitmq-server");
        command.environment()
                .putAll(Map.of(
                        "HOME",
                        directory.toString(),
                        "ERL_EPMD_PORT",
                        mapperPort,
                        "ERL_EPMD_ADDRESS",
                        "127.0.0.1",
                        "RABBITMQ_NODENAME",
                        "test@localhost",
                        "RABBITMQ_DIST_PORT",
                        Integer.toString(FreePort.next()),
                        "RABBITMQ_CONFIG_FILE",
                        configuration.toString(),
                        "RABBITMQ_MNESIA_BASE",
                        directory.toString(),
                        "RABBITMQ_LOG_BASE",
                        directory.toString(),
                        "RABBITMQ_LOGS",
                        "-",
                        "RABBITMQ_ENABLED_PLUGINS_FILE",
                        Files.writeString(directory.resolve("plugins"), "[rabbitmq_management].")
                                .toString()));
        // Erlang would otherwise start one as a daemon.
        portMapper = new ServerProcess(
                new ProcessBuilder("epmd", "-d", "-address", "127.0.0.1", "-port", mapperPort),
                Files.createDirectory(directory.resolve("epmd")),
                "epmd running");
        try {
            broker = new ServerProcess(command, directory, "Server startup complete");
        } catch (IOException | RuntimeException | AssertionError e) {
            portMapper.close();
            throw e;
        }
    }

    String connectionUrl() {
        return "http://app:p%40ss@127.0.0.1:" + port + "/";
    }

    void send(String method, String path, String body) throws IOException, InterruptedException {
        try (HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            HttpResponse<String> response = client.send(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/api/" + path))
                            .header("Authorization", Endpoint.basicAuthorization("app", "p@ss"))
                            .method(method, HttpRequest.BodyPublishers.ofString(body))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode()).as(response.body()).isLessThan(300);
        }
    }

    @Override
    public void close() {
        broker.close();
        portMapper.close();
    }
}
