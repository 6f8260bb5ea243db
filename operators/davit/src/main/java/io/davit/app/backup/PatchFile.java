package io.davit.app.backup;

import io.davit.app.cli.CommandException;
import io.davit.crds.backup.RestorePatch;
import io.davit.kinds.codec.YamlBody;
import io.davit.model.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.exc.UnrecognizedPropertyException;

/** Reads a list of patches. Unknown fields are errors, because a misspelled target would select every object. */
final class PatchFile {

    private PatchFile() {}

    static List<RestorePatch> read(Path file) throws IOException {
        if (Files.notExists(file)) {
            throw new CommandException("--patches: %s does not exist".formatted(file));
        }
        List<YamlBody> documents;
        try {
            documents = YamlBody.readAll(Files.readAllBytes(file));
        } catch (YamlBody.InvalidYamlException e) {
            throw new CommandException(file + ": " + e.message());
        }
        if (documents.size() != 1 || !documents.getFirst().root().isArray()) {
            throw new CommandException(file + " must contain one list, whose items have a target and a patch");
        }
        List<RestorePatch> patches = new ArrayList<>();
        for (JsonNode item : documents.getFirst().root()) {
            patches.add(parsePatch("%s: patches[%d]".formatted(file, patches.size()), item));
        }
        return patches;
    }

    private static RestorePatch parsePatch(String position, JsonNode item) {
        if (!item.path("target").isObject() || !item.path("patch").isString()) {
            throw new CommandException(position + " needs a target, which is a map, and a patch, which is a string");
        }
        try {
            return Json.mapper()
                    .readerFor(RestorePatch.class)
                    .with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .readValue(item);
        } catch (UnrecognizedPropertyException e) {
            throw new CommandException("%s: unknown field \"%s\"".formatted(position, e.getPropertyName()));
        } catch (JacksonException e) {
            throw new CommandException(
                    position + ": the fields of target must be strings, and type must be JSON, Merge or Strategic");
        }
    }
}
