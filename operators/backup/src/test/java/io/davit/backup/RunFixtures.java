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

    public static Run verify(Repository repository, String cluster, String series, String name) {
        return verify(repository, cluster, series, name, Json.object());
    }

    public static Run verify(Repository repository, String cluster, String series, String name, ObjectNode metadata) {
        try (RunWriter writer = repository.usedBy(_ -> new Origin(cluster, 0)).begin(new RunId(series, name))) {
            writer.add("data", name.getBytes(StandardCharsets.UTF_8));
            Run run = writer.commit(metadata);
            repository.add(run.id(), new Verification(run.completed(), true, 1, "intact"));
            return repository.run(run.id()).orElseThrow();
        }
    }
}
