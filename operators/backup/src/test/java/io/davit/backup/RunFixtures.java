package io.davit.backup;

import io.davit.model.json.Json;
import io.davit.repository.Repository;
import io.davit.repository.run.Origin;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunWriter;
import io.davit.repository.run.Verification;
import java.nio.charset.StandardCharsets;
import tools.jackson.databind.node.ObjectNode;

/** Writes runs into a repository without an operator. */
public final class RunFixtures {

    private RunFixtures() {}

    public static Run writeVerifiedRun(Repository repository, String cluster, String series, String name) {
        return writeVerifiedRun(repository, cluster, series, name, Json.object());
    }

    public static Run writeVerifiedRun(
            Repository repository, String cluster, String series, String name, ObjectNode metadata) {
        try (RunWriter writer =
                repository.forCluster(_ -> new Origin(cluster, 0)).beginRun(new RunId(series, name))) {
            writer.add("data", name.getBytes(StandardCharsets.UTF_8));
            Run run = writer.commit(metadata);
            repository.recordVerification(run.id(), new Verification(run.completed(), true, 1, "intact"));
            return repository.findRun(run.id()).orElseThrow();
        }
    }
}
