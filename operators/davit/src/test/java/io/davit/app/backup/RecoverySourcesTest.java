package io.davit.app.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.model.json.Json;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RecoverySourcesTest {

    private static Run run(String series, String cluster) {
        return new Run(
                new RunId(series, "run"),
                Instant.EPOCH,
                Instant.EPOCH,
                0,
                0,
                0,
                Json.object().put("clusterUid", cluster),
                Optional.empty());
    }

    @Test
    void choosesTheLostClusterOverTheRebuiltOne() {
        RecoverySources sources = new RecoverySources(
                List.of(run("ops/nightly", "new"), run("ops/etcd/main", "lost"), run("ops/nightly", "lost")), "new");

        assertThat(sources.choose(null, null)).isEqualTo(new RecoverySources.Source("ops/nightly", "lost"));
        assertThat(sources.choose(null, "ne").cluster()).isEqualTo("new");
        assertThat(sources.render()).contains("new (this one)").doesNotContain("etcd");
    }

    @Test
    void recognizesARunOfTheClusterToRecoverInto() {
        RecoverySources sources = new RecoverySources(List.of(), "production");

        assertThat(sources.isFromThisCluster(run("ops/nightly", "production"))).isTrue();
        assertThat(sources.isFromThisCluster(run("ops/nightly", "lost"))).isFalse();
    }

    @Test
    void neverGuessesAmongSeveral() {
        RecoverySources sources =
                new RecoverySources(List.of(run("ops/a", "east"), run("ops/a", "west"), run("ops/b", "west")), "new");

        assertThatThrownBy(() -> sources.choose(null, null)).hasMessageContaining("several Backups");
        assertThatThrownBy(() -> sources.choose("ops/a", null)).hasMessageContaining("--cluster");
        assertThatThrownBy(() -> sources.choose("ops/b", "east")).hasMessageContaining("no runs");
    }
}
