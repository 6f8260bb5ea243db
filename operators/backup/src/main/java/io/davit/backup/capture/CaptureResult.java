package io.davit.backup.capture;

import io.davit.backup.content.ObjectPath;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The result of a capture.
 *
 * @param revision the cluster revision at which all objects were read; empty if there were several
 * @param skew the difference between the highest and the lowest revision
 * @param objectCount the number of objects
 * @param metadata metadata for restore and verification, such as the object count per resource
 */
public record CaptureResult(Optional<String> revision, long skew, long objectCount, ObjectNode metadata) {

    /** Returns the result of a capture that has only application data. */
    static CaptureResult withoutObjects() {
        return new CaptureResult(Optional.empty(), 0, 0, JsonNodeFactory.instance.objectNode());
    }

    /**
     * @param revision the requested revision
     * @param extensions the resources of extension API servers, whose revisions are unrelated to the cluster's
     * @param counts the number of objects written, by resource
     */
    static CaptureResult of(String revision, List<ListResult> lists, Set<String> extensions, Map<String, Long> counts) {
        ObjectNode metadata = JsonNodeFactory.instance.objectNode();
        metadata.put("revision", revision);
        ObjectNode resources = metadata.putObject("resources");
        counts.forEach(resources::put);
        lists.stream()
                .filter(list -> !list.revision().equals(revision))
                .forEach(list -> metadata.withObject("/otherRevisions")
                        .put(ObjectPath.resource(list.request().resource()), list.revision()));
        extensions.stream()
                .filter(counts::containsKey)
                .sorted()
                .forEach(extension -> metadata.withArray("/extensions").add(extension));
        LongSummaryStatistics revisions = lists.stream()
                .filter(list ->
                        !extensions.contains(ObjectPath.resource(list.request().resource())))
                .map(ListResult::revision)
                .filter(each -> each.matches("[0-9]{1,18}"))
                .mapToLong(Long::parseLong)
                .summaryStatistics();
        long skew = revisions.getCount() == 0 ? 0 : revisions.getMax() - revisions.getMin();
        return new CaptureResult(
                skew == 0 && revisions.getCount() > 0
                        ? Optional.of(Long.toString(revisions.getMax()))
                        : Optional.empty(),
                skew,
                counts.values().stream().mapToLong(Long::longValue).sum(),
                metadata);
    }
}
