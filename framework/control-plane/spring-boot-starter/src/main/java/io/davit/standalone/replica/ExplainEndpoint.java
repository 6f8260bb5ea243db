package io.davit.standalone.replica;

import io.davit.apiserver.application.HostedApplication;
import io.davit.apiserver.application.HostedApplication.Response;
import io.davit.model.json.Json;
import io.davit.operator.runtime.explain.ExplainServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Serves the recent reconciliations for {@code davit explain}. It asks all replicas, because leaders and shards change. */
public record ExplainEndpoint(
        Supplier<ExplainServer> local, String ownAddress, Supplier<List<Replica>> replicas, ReplicaClient client) {

    /** The reports of one replica. */
    private static final String REPLICA_PATH = HostedApplication.PATH_PREFIX + "reports";

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    public Response handle(String path) {
        if (path.startsWith(REPLICA_PATH)) {
            return reportsOf(ownAddress, path.substring(REPLICA_PATH.length()));
        }
        if (!path.startsWith(ExplainServer.STANDALONE_PATH)) {
            return Response.error(404, "there is nothing at this path");
        }
        ArrayNode all = Json.array();
        Stream.concat(Stream.of(ownAddress), replicas.get().stream().map(Replica::address))
                .distinct()
                .forEach(address -> {
                    Response response = reportsOf(address, path.substring(ExplainServer.STANDALONE_PATH.length()));
                    ObjectNode replica = all.addObject().put("address", address);
                    if (response.code() == 200) {
                        replica.set("reports", Json.parse(response.body()));
                    } else {
                        replica.put("error", new String(response.body(), StandardCharsets.UTF_8));
                    }
                });
        return new Response(200, Json.bytes(all));
    }

    private Response reportsOf(String address, String resource) {
        // Other replicas receive this path with the administrator's credentials.
        if (resource.contains("/.") || resource.contains("%")) {
            return Response.error(400, "the path names no resource");
        }
        try {
            return address.equals(ownAddress)
                    ? local.get()
                            .reportsAt(resource)
                            .map(json -> new Response(200, json))
                            .orElseGet(() -> Response.error(400, "the path names no resource"))
                    : client.send(address, REPLICA_PATH + resource, null, TIMEOUT);
        } catch (IOException e) {
            return Response.error(500, e.toString());
        }
    }
}
