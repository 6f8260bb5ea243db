package io.davit.test.fault;

import io.davit.model.internal.ApiTransport;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Responds to the requests for some namespaces as if their RoleBindings were gone. */
public record ForbiddenNamespaces(ApiTransport server, Set<String> namespaces) implements ApiTransport {
    @Override
    public boolean serves(String path) {
        return server.serves(path);
    }

    @Override
    public CompletableFuture<ApiTransport.Response> send(ApiTransport.Request request) {
        return namespaces.stream().anyMatch(namespace -> request.path().contains("/namespaces/" + namespace + "/"))
                ? CompletableFuture.completedFuture(
                        Responses.failure(403, "Forbidden", request.path() + " is forbidden"))
                : server.send(request);
    }
}
