package io.davit.repository.run;

import io.davit.model.json.Json;
import io.davit.repository.index.DeltaListReader;
import io.davit.repository.index.DeltaListWriter;
import io.davit.repository.index.IndexWriter;
import io.davit.repository.pack.PackId;
import io.davit.repository.pack.PackUsage;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The commit record of a run. A run exists if and only if its manifest does.
 *
 * @param run the run without its verification, which is recorded later
 * @param indexRoot the root of the entry index
 * @param packs all packs that the run references
 */
public record Manifest(Run run, IndexWriter.Root indexRoot, Map<PackId, PackUsage> packs) {

    ObjectNode toJson() {
        ObjectNode json = Json.object()
                .put("series", run.id().series())
                .put("name", run.id().name())
                .put("started", run.started().toString())
                .put("completed", run.completed().toString())
                .put("entries", run.entryCount())
                .put("bytes", run.bytes())
                .put("storedBytes", run.storedBytes())
                .put(
                        "list",
                        new DeltaListWriter().writeLocation(indexRoot.page()).drain())
                .put("height", indexRoot.height());
        json.set("facts", run.metadata());
        Map<String, Map<Integer, PackUsage>> byWriter = new TreeMap<>();
        packs.forEach(
                (id, pack) -> byWriter.computeIfAbsent(HexFormat.of().toHexDigits(id.writerId()), _ -> new TreeMap<>())
                        .put(id.number(), pack));
        ObjectNode written = json.putObject("packs");
        byWriter.forEach((writer, numbers) -> {
            ArrayNode list = written.putArray(writer);
            numbers.forEach((number, pack) -> list.addArray()
                    .add(number)
                    .add(pack.storedBytes())
                    .add(pack.uncompressedSize())
                    .add(pack.usedBytes()));
        });
        return json;
    }

    static Manifest fromJson(ObjectNode json) {
        Run run = new Run(
                new RunId(json.path("series").asString(), json.path("name").asString()),
                Instant.parse(json.path("started").asString()),
                Instant.parse(json.path("completed").asString()),
                json.path("entries").asLong(),
                json.path("bytes").asLong(),
                json.path("storedBytes").asLong(),
                (ObjectNode) json.path("facts"),
                Optional.empty());
        Map<PackId, PackUsage> packs = new HashMap<>();
        json.path("packs").properties().forEach(writer -> {
            long number = HexFormat.fromHexDigitsToLong(writer.getKey());
            for (JsonNode pack : writer.getValue()) {
                packs.put(
                        new PackId(number, pack.path(0).asInt()),
                        new PackUsage(
                                pack.path(1).asLong(),
                                pack.path(2).asLong(),
                                pack.path(3).asLong()));
            }
        });
        byte[] page = Base64.getDecoder().decode(json.path("list").asString());
        return new Manifest(
                run,
                new IndexWriter.Root(
                        new DeltaListReader(page).readLocation(),
                        json.path("height").asInt()),
                packs);
    }
}
