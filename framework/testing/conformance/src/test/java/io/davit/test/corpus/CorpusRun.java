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

    private static final Map<String, String> PATCHES = Map.of(
            "merge", "application/merge-patch+json",
            "apply", "application/apply-patch+yaml",
            "json", "application/json-patch+json");

    private final Wire wire;
    private final Definition definition;

    CorpusRun(Wire wire, Definition definition) {
        this.wire = wire;
        this.definition = definition;
    }

    /** The differences of each case, by its file. */
    Map<String, List<String>> run() throws IOException, InterruptedException {
        install();
        Map<String, List<String>> found = new LinkedHashMap<>();
        for (CorpusCase each : definition.cases()) {
            found.put(each.file(), run(each));
        }
        return found;
    }

    private void install() throws IOException, InterruptedException {
        String all = definition.crdPath().substring(0, definition.crdPath().lastIndexOf('/'));
        Reply created = wire.post(all, definition.before().orElse(definition.crd()));
        expect(201, created);
        awaitEstablished();
        if (definition.before().isPresent()) {
            for (CorpusCase each : definition.cases()) {
                if (each.createdUnderLaxerSchema()) {
                    create(each.before().orElseThrow());
                }
            }
            ObjectNode now = definition.crd().deepCopy();
            JsonNode existing = wire.get(definition.crdPath()).body();
            ((ObjectNode) now.path("metadata"))
                    .set("resourceVersion", existing.path("metadata").path("resourceVersion"));
            expect(200, wire.put(definition.crdPath(), now));
            awaitEstablished();
        }
    }

    private void awaitEstablished() {
        Await.atMost(Duration.ofSeconds(10))
                .pollInterval(Duration.ofMillis(50))
                .alias(definition.name() + " is established")
                .until(
                        () -> wire.get(definition.crdPath()).body().path("status"),
                        status -> status.path("conditions")
                                .valueStream()
                                .anyMatch(condition -> condition
                                                .path("type")
                                                .asString()
                                                .equals("Established")
                                        && condition.path("status").asString().equals("True")));
    }

    private List<String> run(CorpusCase corpusCase) throws IOException, InterruptedException {
        if (corpusCase.before().isPresent() && !corpusCase.createdUnderLaxerSchema()) {
            create(corpusCase.before().get());
        }
        List<String> found = new ArrayList<>(Recorded.differences(corpusCase.expectedResponse(), send(corpusCase)));
        if (corpusCase.readAs().isPresent()) {
            Reply read = wire.get(definition.path(corpusCase.readAs().get()) + "/" + corpusCase.name());
            Recorded.differences(corpusCase.expectedResponse().path("read"), read)
                    .forEach(each -> found.add("read: " + each));
        }
        wire.delete(definition.path(definition.storageVersion()) + "/" + corpusCase.name());
        return found;
    }

    private void create(JsonNode object) throws IOException, InterruptedException {
        expect(201, wire.post(definition.path(CorpusCase.version(object)), object));
    }

    private Reply send(CorpusCase corpusCase) throws IOException, InterruptedException {
        JsonNode body = corpusCase.body();
        String query = corpusCase.query().isEmpty() ? "" : "?" + corpusCase.query();
        String one = definition.path(corpusCase.version()) + "/" + corpusCase.name() + corpusCase.subresource();
        return switch (corpusCase.verb()) {
            case "create" -> wire.post(definition.path(corpusCase.version()) + query, body);
            case "update" -> {
                ObjectNode metadata = (ObjectNode) body.path("metadata");
                if (!metadata.has("resourceVersion")) {
                    JsonNode existing = wire.get(one).body();
                    metadata.set("resourceVersion", existing.path("metadata").path("resourceVersion"));
                }
                yield wire.put(one + query, body);
            }
            default -> {
                boolean applies = corpusCase.verb().equals("apply");
                String manager = (query.isEmpty() ? "?" : query + "&") + "fieldManager=corpus";
                String type =
                        Optional.ofNullable(PATCHES.get(corpusCase.verb())).orElseThrow();
                yield wire.patch(one + (applies ? manager : query), type, body);
            }
        };
    }

    private void expect(int code, Reply reply) {
        if (reply.code() != code) {
            throw new AssertionError(definition.name() + ": not " + code + " but " + reply);
        }
    }
}
