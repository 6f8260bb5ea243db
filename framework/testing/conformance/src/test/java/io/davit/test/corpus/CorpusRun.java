package io.davit.test.corpus;

import io.davit.await.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Installs a definition and asks what its cases ask, one after another. */
final class CorpusRun {

    private static final Map<String, String> PATCH_CONTENT_TYPES = Map.of(
            "merge", "application/merge-patch+json",
            "apply", "application/apply-patch+yaml",
            "json", "application/json-patch+json");

    private final CorpusClient client;
    private final CorpusCrd definition;

    CorpusRun(CorpusClient client, CorpusCrd definition) {
        this.client = client;
        this.definition = definition;
    }

    /** The differences of each case, by its file. */
    Map<String, List<String>> run() throws IOException, InterruptedException {
        installCrd();
        Map<String, List<String>> found = new LinkedHashMap<>();
        for (CorpusCase each : definition.cases()) {
            found.put(each.file(), run(each));
        }
        return found;
    }

    private void installCrd() throws IOException, InterruptedException {
        String all = definition.crdPath().substring(0, definition.crdPath().lastIndexOf('/'));
        Reply created = client.post(all, definition.previousCrd().orElse(definition.crd()));
        expectStatus(201, created);
        awaitEstablished();
        if (definition.previousCrd().isPresent()) {
            for (CorpusCase each : definition.cases()) {
                if (each.createdUnderLaxerSchema()) {
                    create(each.existingObject().orElseThrow());
                }
            }
            ObjectNode now = definition.crd().deepCopy();
            JsonNode existing = client.get(definition.crdPath()).body();
            ((ObjectNode) now.path("metadata"))
                    .set("resourceVersion", existing.path("metadata").path("resourceVersion"));
            expectStatus(200, client.put(definition.crdPath(), now));
            awaitEstablished();
        }
    }

    private void awaitEstablished() {
        Await.atMost(Duration.ofSeconds(10))
                .pollInterval(Duration.ofMillis(50))
                .alias(definition.name() + " is established")
                .until(
                        () -> client.get(definition.crdPath()).body().path("status"),
                        status -> status.path("conditions")
                                .valueStream()
                                .anyMatch(condition -> condition
                                                .path("type")
                                                .asString()
                                                .equals("Established")
                                        && condition.path("status").asString().equals("True")));
    }

    private List<String> run(CorpusCase corpusCase) throws IOException, InterruptedException {
        if (corpusCase.existingObject().isPresent() && !corpusCase.createdUnderLaxerSchema()) {
            create(corpusCase.existingObject().get());
        }
        List<String> found =
                new ArrayList<>(ResponseComparison.differences(corpusCase.expectedResponse(), send(corpusCase)));
        if (corpusCase.readAs().isPresent()) {
            Reply read =
                    client.get(definition.collectionPath(corpusCase.readAs().get()) + "/" + corpusCase.name());
            ResponseComparison.differences(corpusCase.expectedResponse().path("read"), read)
                    .forEach(each -> found.add("read: " + each));
        }
        client.delete(definition.collectionPath(definition.storageVersion()) + "/" + corpusCase.name());
        return found;
    }

    private void create(JsonNode object) throws IOException, InterruptedException {
        expectStatus(201, client.post(definition.collectionPath(CorpusCase.version(object)), object));
    }

    private Reply send(CorpusCase corpusCase) throws IOException, InterruptedException {
        JsonNode body = corpusCase.body();
        String query = corpusCase.query().isEmpty() ? "" : "?" + corpusCase.query();
        String one =
                definition.collectionPath(corpusCase.version()) + "/" + corpusCase.name() + corpusCase.subresource();
        return switch (corpusCase.verb()) {
            case "create" -> client.post(definition.collectionPath(corpusCase.version()) + query, body);
            case "update" -> {
                ObjectNode metadata = (ObjectNode) body.path("metadata");
                if (!metadata.has("resourceVersion")) {
                    JsonNode existing = client.get(one).body();
                    metadata.set("resourceVersion", existing.path("metadata").path("resourceVersion"));
                }
                yield client.put(one + query, body);
            }
            default -> {
                boolean applies = corpusCase.verb().equals("apply");
                String manager = (query.isEmpty() ? "?" : query + "&") + "fieldManager=corpus";
                String type = Optional.ofNullable(PATCH_CONTENT_TYPES.get(corpusCase.verb()))
                        .orElseThrow();
                yield client.patch(one + (applies ? manager : query), type, body);
            }
        };
    }

    private void expectStatus(int code, Reply reply) {
        if (reply.code() != code) {
            throw new AssertionError(definition.name() + ": not " + code + " but " + reply);
        }
    }
}
