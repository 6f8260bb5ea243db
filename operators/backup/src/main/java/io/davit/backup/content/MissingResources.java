package io.davit.backup.content;

import io.davit.crds.backup.BackupRun.MissingResource;
import io.davit.repository.run.Run;
import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Records in a partial run which resources were unavailable. */
public final class MissingResources {

    private static final int MAX_CAUSE_LENGTH = 400;

    private MissingResources() {}

    /** Records a missing resource, keeping only its first cause. */
    public static void addToMetadata(ObjectNode metadata, MissingResource missing) {
        String cause = missing.cause();
        metadata.withObjectProperty(Run.MISSING_METADATA_KEY)
                .putIfAbsent(
                        missing.resource(),
                        metadata.stringNode(
                                cause.length() > MAX_CAUSE_LENGTH
                                        ? cause.substring(0, MAX_CAUSE_LENGTH) + "…"
                                        : cause));
    }

    /** Returns the missing resources; empty for a complete run. */
    public static List<MissingResource> read(Run run) {
        return read(run.metadata());
    }

    public static List<MissingResource> read(JsonNode metadata) {
        return metadata.path(Run.MISSING_METADATA_KEY).properties().stream()
                .map(each -> new MissingResource(each.getKey(), each.getValue().asString()))
                .toList();
    }

    /** Returns a summary such as {@code partial: missing *.example.com}. */
    public static String summary(List<MissingResource> missing) {
        return missing.stream()
                .map(MissingResource::resource)
                .collect(Collectors.joining(", ", "partial: missing ", ""));
    }
}
