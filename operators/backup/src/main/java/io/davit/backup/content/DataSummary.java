package io.davit.backup.content;

import io.davit.repository.run.Run;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * How much application data a run contains. All values are zero for runs of earlier releases.
 *
 * @param volumeCount the number of PVCs whose data was backed up
 * @param omittedVolumes the number of PVCs whose data was not
 * @param bytes the size of the volumes' files and the commands' output
 */
public record DataSummary(long volumeCount, long omittedVolumes, long bytes) {

    private static final String METADATA_KEY = "data";
    private static final String VOLUMES_FIELD = "volumes";
    private static final String OMITTED_FIELD = "omittedVolumes";
    private static final String BYTES_FIELD = "bytes";

    public static DataSummary of(Run run) {
        JsonNode data = run.metadata().path(METADATA_KEY);
        return new DataSummary(
                data.path(VOLUMES_FIELD).asLong(0),
                data.path(OMITTED_FIELD).asLong(0),
                data.path(BYTES_FIELD).asLong(0));
    }

    public void writeTo(ObjectNode metadata) {
        metadata.putObject(METADATA_KEY)
                .put(VOLUMES_FIELD, volumeCount)
                .put(OMITTED_FIELD, omittedVolumes)
                .put(BYTES_FIELD, bytes);
    }
}
