package io.davit.admission.manifest;

import io.davit.kinds.codec.YamlBody;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads manifests from multi-document YAML or JSON. A {@code List} is expanded into its items. */
public final class Manifests {

    private static final List<String> ENDINGS = List.of(".yaml", ".yml", ".json");

    private Manifests() {}

    /**
     * Reads the objects in a file, or in all YAML and JSON files of a directory tree. Other content, such as chart
     * values, is ignored.
     *
     * @throws UnreadableManifestException if there are no objects, or a file is unreadable
     */
    public static List<Manifest> read(Path place) {
        return read(place, UnreadableManifestException::rethrow);
    }

    /** Reads the objects, reporting unreadable files to the consumer instead of throwing. */
    public static List<Manifest> read(Path place, Consumer<UnreadableManifestException> unreadable) {
        List<Manifest> all = new ArrayList<>();
        for (Path file : files(place)) {
            try {
                all.addAll(read(file.toString(), Files.readAllBytes(file)));
            } catch (IOException e) {
                unreadable.accept(
                        new UnreadableManifestException(file.toString(), "cannot be read: " + e.getMessage()));
            } catch (UnreadableManifestException e) {
                unreadable.accept(e);
            }
        }
        return all;
    }

    /**
     * Parses the objects in a byte array.
     *
     * @param name the name to use in messages
     */
    public static List<Manifest> read(String name, byte[] text) {
        try {
            List<Manifest> all = new ArrayList<>();
            for (YamlBody document : YamlBody.readAll(text)) {
                int before = all.size();
                collect(name, document.line(), document.root(), all);
                if (all.size() > before && !document.duplicates().isEmpty()) {
                    throw new UnreadableManifestException(
                            name, "has duplicate keys: " + String.join(", ", document.duplicates()));
                }
            }
            return all;
        } catch (YamlBody.InvalidYamlException e) {
            throw new UnreadableManifestException(name, "is no YAML: " + e.message());
        }
    }

    private static void collect(String name, int line, JsonNode node, List<Manifest> into) {
        if (!(node instanceof ObjectNode object)
                || !object.path("apiVersion").isString()
                || !object.path("kind").isString()) {
            return;
        }
        if (object.path("kind").asString("").endsWith("List")
                && object.path("items").isArray()) {
            object.path("items").forEach(item -> collect(name, line, item, into));
        } else {
            into.add(new Manifest(name, line, object));
        }
    }

    private static List<Path> files(Path place) {
        try (Stream<Path> found = Files.walk(place)) {
            return found.filter(Files::isRegularFile)
                    .filter(file -> file.equals(place) || (isManifest(file) && !isTemplate(file)))
                    .sorted()
                    .toList();
        } catch (NoSuchFileException e) {
            throw new UnreadableManifestException(place.toString(), "does not exist");
        } catch (IOException | UncheckedIOException e) {
            throw new UnreadableManifestException(place.toString(), "cannot be read: " + e.getMessage());
        }
    }

    /** Helm templates are not valid YAML until they are rendered. */
    private static boolean isTemplate(Path file) {
        for (Path each = file.getParent(); each != null; each = each.getParent()) {
            if (each.endsWith("templates") && Files.exists(each.resolveSibling("Chart.yaml"))) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a file found in a directory should be read. */
    public static boolean isManifest(Path file) {
        String name = file.getFileName().toString().toLowerCase(Locale.ROOT);
        return ENDINGS.stream().anyMatch(name::endsWith);
    }
}
