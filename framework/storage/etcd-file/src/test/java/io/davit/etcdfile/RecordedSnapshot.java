package io.davit.etcdfile;

import io.davit.model.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import tools.jackson.databind.JsonNode;

/** A snapshot of a real etcd and the output of etcdctl, as recorded by {@code record.sh}. */
enum RecordedSnapshot {
    ETCD_3_4("etcd-3.4"),
    ETCD_3_6("etcd-3.6");

    private final String resourceBaseName;

    RecordedSnapshot(String resourceBaseName) {
        this.resourceBaseName = resourceBaseName;
    }

    byte[] readSnapshotBytes() throws IOException {
        try (InputStream in = new GZIPInputStream(open(".db.gz"))) {
            return in.readAllBytes();
        }
    }

    JsonNode readEtcdctlOutput() throws IOException {
        try (InputStream in = open(".json")) {
            return Json.parse(in.readAllBytes());
        }
    }

    private InputStream open(String extension) {
        return Objects.requireNonNull(RecordedSnapshot.class.getResourceAsStream(resourceBaseName + extension));
    }
}
