package io.davit.backup.content;

import io.davit.repository.run.Run;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * How much application data a run contains. All values are zero for runs of earlier releases.
 *
 * @param volumes the number of PVCs whose data was backed up
 * @param omittedVolumes the number of PVCs whose data was not
 * @param bytes the size of the volumes' files and the commands' output
 */
public record DataSummary(long volumes, long omittedVolumes, long bytes) {

    private static final String KEY = "data";
    private static final String VOLUMES = "volumes";
    private static final String OMITTED = "omittedVolumes";
    private static final String BYTES = "bytes";

    public static DataSummary of(Run run) {
        JsonNode data = run.metadata().path(KEY);
        return new DataSummary(
                data.path(VOLUMES).asLong(0),
                data.path(OMITTED).asLong(0),
                data.path(BYTES).asLong(0));
    }

    public void record(ObjectNode metadata) {
        metadata.putObject(KEY)
                .put(VOLUMES, volumes)
                .put(OMITTED, omittedVolumes)
                .put(BYTES, bytes);
    }
}
