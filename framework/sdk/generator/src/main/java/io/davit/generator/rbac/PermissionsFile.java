package io.davit.generator.rbac;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import io.davit.generator.rbac.RecordedPermissions.UnusedPermission;
import io.davit.generator.yaml.Yaml;
import io.davit.model.text.YamlTabs;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads and writes {@link RecordedPermissions} as a file that authors review, edit and commit. */
public final class PermissionsFile {

    private static final String SOURCE_DIRECTORY = "src/main/";

    private static final String FILE_HEADER = """
            # RBAC permissions of this application's operators, as recorded by tests. Run the tests with -Ddavit.permissions=update to update this file.
            """;
    private static final String NEEDED_HEADER = """

            # Used by requests, but not declared by any class. The chart grants them.
            """;
    private static final String UNNEEDED_HEADER = """

            # Declared by classes, but not used by any test. The chart grants them unless you set "granted: false".
            """;

    private static final String REASON_SEPARATOR = "; ";

    private static final ObjectMapper OBJECT_MAPPER = new ObjectMapper();

    private PermissionsFile() {}

    private record Content(
            @Nullable List<Entry> needed, @Nullable List<Entry> unneeded) {}

    @JsonInclude(JsonInclude.Include.NON_NULL)
    private record Entry(
            @Nullable List<String> apiGroups,
            @Nullable List<String> resources,
            @Nullable List<String> resourceNames,
            @Nullable List<String> verbs,
            @Nullable Boolean allNamespaces,
            @Nullable String reason,
            @Nullable Boolean granted) {

        static Entry of(Permission permission, @Nullable Boolean granted) {
            return new Entry(
                    List.of(permission.group()),
                    List.of(permission.resource()),
                    permission.names().isEmpty() ? null : permission.names(),
                    permission.verbs(),
                    permission.scope() == PermissionScope.CLUSTER ? true : null,
                    String.join(REASON_SEPARATOR, permission.reasons()),
                    granted);
        }

        Stream<Permission> toPermissions(Path file) {
            if (resources == null || resources.isEmpty() || verbs == null || verbs.isEmpty()) {
                throw new IllegalArgumentException("each rule needs resources and verbs");
            }
            PermissionScope scope =
                    Boolean.TRUE.equals(allNamespaces) ? PermissionScope.CLUSTER : PermissionScope.WATCHED;
            return Objects.requireNonNullElse(apiGroups, List.of("")).stream()
                    .flatMap(group -> resources.stream()
                            .map(resource -> new Permission(
                                    scope,
                                    group,
                                    resource,
                                    Objects.requireNonNullElse(resourceNames, List.of()),
                                    verbs,
                                    reasons(file))));
        }

        private Set<String> reasons(Path file) {
            return reason == null
                    ? Set.of(SOURCE_DIRECTORY + file.getFileName())
                    : Set.copyOf(List.of(reason.split(REASON_SEPARATOR, -1)));
        }
    }

    /** Returns a project's file. */
    public static Path locate(Path project) {
        return project.resolve(SOURCE_DIRECTORY + "permissions.yaml");
    }

    /**
     * Reads the file. A missing file has no entries.
     *
     * @throws IllegalArgumentException if the file is malformed
     */
    public static RecordedPermissions read(Path file) {
        if (!Files.exists(file)) {
            return RecordedPermissions.NONE;
        }
        try {
            JsonNode tree = new KubernetesSerialization(new ObjectMapper(), false)
                    .unmarshal(YamlTabs.toSpaces(Files.readString(file)), JsonNode.class);
            Content content = tree == null ? new Content(null, null) : OBJECT_MAPPER.treeToValue(tree, Content.class);
            return new RecordedPermissions(
                    streamOrEmpty(content.needed())
                            .flatMap(entry -> entry.toPermissions(file))
                            .toList(),
                    streamOrEmpty(content.unneeded())
                            .flatMap(entry -> entry.toPermissions(file)
                                    .map(permission ->
                                            new UnusedPermission(permission, !Boolean.FALSE.equals(entry.granted()))))
                            .toList());
        } catch (UnrecognizedPropertyException e) {
            throw new IllegalArgumentException(
                    "%s: unknown field '%s'; known fields are %s"
                            .formatted(file, e.getPropertyName(), e.getKnownPropertyIds()),
                    e);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(file + ": " + e.getOriginalMessage(), e);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
        }
    }

    private static Stream<Entry> streamOrEmpty(@Nullable List<Entry> entries) {
        return Objects.requireNonNullElse(entries, List.<Entry>of()).stream();
    }

    /** Writes the file, or deletes it if there are no entries. */
    public static void write(Path file, RecordedPermissions permissions) {
        try {
            if (permissions.equals(RecordedPermissions.NONE)) {
                Files.deleteIfExists(file);
                return;
            }
            Path folder = file.toAbsolutePath().getParent();
            if (folder != null) {
                Files.createDirectories(folder);
            }
            Files.writeString(
                    file,
                    FILE_HEADER
                            + renderSection(
                                    NEEDED_HEADER,
                                    "needed",
                                    permissions.needed().stream().map(permission -> Entry.of(permission, null)))
                            + renderSection(
                                    UNNEEDED_HEADER,
                                    "unneeded",
                                    permissions.unneeded().stream()
                                            .map(each -> Entry.of(each.permission(), each.granted()))));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }

    private static String renderSection(String comment, String name, Stream<Entry> entries) {
        List<Entry> all = entries.toList();
        return all.isEmpty() ? "" : comment + Yaml.serialize(Map.of(name, all));
    }
}
