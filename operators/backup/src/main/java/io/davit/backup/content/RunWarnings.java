package io.davit.backup.content;

import io.davit.repository.run.Run;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Records a run's warnings in its metadata. All are counted, and the first 100 are kept. */
public final class RunWarnings {

    private static final String WARNINGS_FIELD = "warnings";
    private static final String COUNT_FIELD = "warningCount";

    /** The key that earlier releases wrote. */
    private static final String LEGACY_FILE_WARNINGS_FIELD = "fileWarnings";

    private static final int MAX_WARNINGS = 100;
    private static final int MAX_WARNING_LENGTH = 1_000;

    private RunWarnings() {}

    public static void addToMetadata(ObjectNode metadata, String warning) {
        metadata.put(COUNT_FIELD, metadata.path(COUNT_FIELD).asLong(0) + 1);
        ArrayNode retained = metadata.withArrayProperty(WARNINGS_FIELD);
        if (retained.size() < MAX_WARNINGS) {
            retained.add(
                    warning.length() > MAX_WARNING_LENGTH ? warning.substring(0, MAX_WARNING_LENGTH) + "…" : warning);
        }
    }

    /** Returns the first 100 warnings. */
    public static List<String> read(Run run) {
        return Stream.of(WARNINGS_FIELD, LEGACY_FILE_WARNINGS_FIELD)
                .flatMap(key -> run.metadata().path(key).valueStream())
                .map(JsonNode::asString)
                .limit(MAX_WARNINGS)
                .toList();
    }

    public static long count(Run run) {
        return run.metadata().path(COUNT_FIELD).asLong(0)
                + run.metadata().path(LEGACY_FILE_WARNINGS_FIELD).size();
    }
}
