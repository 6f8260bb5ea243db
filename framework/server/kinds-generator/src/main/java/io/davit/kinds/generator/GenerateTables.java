package io.davit.kinds.generator;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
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
        Map<String, GoTypes.Type> types = GoTypes.parse(OverlayFiles.readLines("go-types.txt"));
        SchemaAttributes attributes = SchemaAttributes.read(types.values());
        ByteArrayOutputStream table = new ByteArrayOutputStream();
        new TypesTableWriter(attributes).write(types, table);
        writeIfChanged(directory.resolve("types.bin"), table.toByteArray());
        table.reset();
        new DescriptionsTableWriter(
                        attributes, ProtoComments.read(), EnumDescriptions.read(), DescriptionOverrides.read())
                .write(types, table);
        writeIfChanged(directory.resolve("descriptions.bin"), table.toByteArray());
    }

    /** A newer timestamp would make Maven recompile every module that depends on the tables. */
    private static void writeIfChanged(Path file, byte[] content) throws IOException {
        if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), content)) {
            Files.write(file, content);
        }
    }
}
