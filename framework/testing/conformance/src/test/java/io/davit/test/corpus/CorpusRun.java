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

/** Installs a CRD, and sends the requests of its cases in order. */
final class CorpusRun {

    private static final Map<String, String> PATCH_CONTENT_TYPES = Map.of(
            "merge", "application/merge-patch+json",
            "apply", "application/apply-patch+yaml",
            "json", "application/json-patch+json");

    private final CorpusClient client;
    private final CorpusCrd corpusCrd;

    CorpusRun(CorpusClient client, CorpusCrd corpusCrd) {
        this.client = client;
        this.corpusCrd = corpusCrd;
    }

    /** The differences of each case, by its file. */
    Map<String, List<String>> run() throws IOException, InterruptedException {
        installCrd();
        Map<String, List<String>> differences = new LinkedHashMap<>();
        for (CorpusCase each : corpusCrd.cases()) {
            differences.put(each.fileName(), run(each));
        }
        return differences;
    }

    private void installCrd() throws IOException, InterruptedException {
        String all = corpusCrd.crdPath().substring(0, corpusCrd.crdPath().lastIndexOf('/'));
        ApiResponse created = client.post(all, corpusCrd.previousCrd().orElse(corpusCrd.crd()));
        expectStatus(201, created);
        awaitEstablished();
        if (corpusCrd.previousCrd().isPresent()) {
            for (CorpusCase each : corpusCrd.cases()) {
                if (each.createdUnderLaxerSchema()) {
                    create(each.existingObject().orElseThrow());
                }
            }
            ObjectNode now = corpusCrd.crd().deepCopy();
            JsonNode existing = client.get(corpusCrd.crdPath()).body();
            ((ObjectNode) now.path("metadata"))
                    .set("resourceVersion", existing.path("metadata").path("resourceVersion"));
            expectStatus(200, client.put(corpusCrd.crdPath(), now));
            awaitEstablished();
        }
    }

    private void awaitEstablished() {
        Await.atMost(Duration.ofSeconds(10))
                .pollInterval(Duration.ofMillis(50))
                .alias(corpusCrd.name() + " is established")
                .until(
                        () -> client.get(corpusCrd.crdPath()).body().path("status"),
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
        List<String> differences =
                new ArrayList<>(ResponseComparison.findDifferences(corpusCase.expectedResponse(), send(corpusCase)));
        if (corpusCase.readAsVersion().isPresent()) {
            ApiResponse read = client.get(
                    corpusCrd.collectionPath(corpusCase.readAsVersion().get()) + "/" + corpusCase.objectName());
            ResponseComparison.findDifferences(corpusCase.expectedResponse().path("read"), read)
                    .forEach(each -> differences.add("read: " + each));
        }
        client.delete(corpusCrd.collectionPath(corpusCrd.storageVersion()) + "/" + corpusCase.objectName());
        return differences;
    }

    private void create(JsonNode object) throws IOException, InterruptedException {
        expectStatus(201, client.post(corpusCrd.collectionPath(CorpusCase.version(object)), object));
    }

    private ApiResponse send(CorpusCase corpusCase) throws IOException, InterruptedException {
        JsonNode body = corpusCase.requestBody();
        String query = corpusCase.query().isEmpty() ? "" : "?" + corpusCase.query();
        String one = corpusCrd.collectionPath(corpusCase.version()) + "/" + corpusCase.objectName()
                + corpusCase.subresource();
        return switch (corpusCase.verb()) {
            case "create" -> client.post(corpusCrd.collectionPath(corpusCase.version()) + query, body);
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

    private void expectStatus(int code, ApiResponse reply) {
        if (reply.statusCode() != code) {
            throw new AssertionError(corpusCrd.name() + ": not " + code + " but " + reply);
        }
    }
}
