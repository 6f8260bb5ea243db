package io.davit.console;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.request.Query;
import io.davit.console.history.Timeline;
import io.davit.kinds.ResourceDefinition;
import io.davit.registry.request.Caller;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/**
 * The console's queries that only a server in the same process can answer: its history, and a user's namespaces.
 *
 * @param served whether clients can use a resource
 */
public record ServerQueries(DavitServer server, Predicate<ResourceDefinition> served) {

    /** Returns the result, limited to what the user may read; empty for any other topic. */
    public Optional<JsonNode> handle(String topic, Query query, Caller user) {
        return switch (topic) {
            case "revisions" -> Optional.of(new Timeline(server, served).revisionRange(query));
            case "changes" -> Optional.of(new Timeline(server, served).listChanges(query, user));
            case "namespaces" -> Optional.of(UserNamespaces.list(user, server.registry(), served));
            default -> Optional.empty();
        };
    }
}
