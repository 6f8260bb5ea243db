package io.davit.kinds.generator;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * Generates the type and description tables of the built-in kinds.
 *
 * <p>Go types and OpenAPI attributes come from this module's overlay files, and descriptions from the published client
 * libraries.
 */
public final class GenerateTables {

    private GenerateTables() {}

    /**
     * @param args the output directory, which is created if necessary
     */
    public static void main(String[] args) throws IOException {
        Path directory = Files.createDirectories(Path.of(args[0]));
        Map<String, GoTypes.Type> types = GoTypes.parse(Overlay.lines("go-types.txt"));
        SchemaAttributes facts = SchemaAttributes.read(types.values());
        try (OutputStream out = Files.newOutputStream(directory.resolve("types.bin"))) {
            new TypesTable(facts).write(types, out);
        }
        try (OutputStream out = Files.newOutputStream(directory.resolve("descriptions.bin"))) {
            new DescriptionsTable(facts, ProtoComments.read(), EnumDescriptions.read(), DescriptionOverrides.read())
                    .write(types, out);
        }
    }
}
