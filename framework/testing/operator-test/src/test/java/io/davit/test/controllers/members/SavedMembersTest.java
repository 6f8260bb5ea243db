package io.davit.test.controllers.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.diagnosis.ResourceDiagnosis;
import io.davit.diagnosis.export.SavedResource;
import io.davit.diagnosis.tree.ClusterReader;
import io.davit.diagnosis.tree.LiveObject;
import io.davit.diagnosis.tree.OperatorPods;
import io.davit.diagnosis.tree.PodConnection;
import io.davit.diagnosis.tree.TreeReader;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Saves a rolling upgrade that is stuck at its first member, and loads it. */
class SavedMembersTest extends QuorumTests {

    @ParameterizedTest
    @ValueSource(strings = {"compacted", "pods"})
    void stuckUpgradeWaitsAsBeforeAndDisruptsNoOtherMember(String operator) {
        cluster.awaitReady(apply(operator, 2, "db:1"));
        Quorum quorum = apply(operator, 2, BAD_IMAGE);
        awaitUntil(() -> {
            cluster.advance(Duration.ofSeconds(5));
            cluster.awaitIdle();
            return readyMessage(quorum).contains("ImagePullBackOff");
        });
        List<String> pods = uids(Pod.class);
        String memberState = memberState(operator);

        ClusterReader reader = new ClusterReader(new ApiClient(client, new KubernetesJson(), Duration.ofMinutes(1)));
        LiveObject resource = reader.get(
                        reader.findType(quorum.getApiVersion(), quorum.getKind())
                                .orElseThrow(),
                        Key.of(quorum))
                .orElseThrow();
        TreeReader.Result tree = TreeReader.read(
                reader,
                new OperatorPods(reader, PodConnection.portForward(client), cluster.namespace(), null),
                resource);
        assertThat(ResourceDiagnosis.explain(reader, tree).lines().findFirst().orElseThrow())
                .contains("is not ready: Pod ", BAD_IMAGE);

        // Another reason, so that the test cannot pass on the saved condition.
        String saved = SavedResource.read(reader, tree, List.of()).json();
        String other = saved.replace("\"reason\":\"ImagePullBackOff\",\"status\"", "\"reason\":\"Saved\",\"status\"");
        assertThat(other).isNotEqualTo(saved);
        Quorum loaded = cluster.load(other);

        assertThat(cluster.awaitReason(loaded, "ImagePullBackOff").getMessage()).contains("waits to restart");
        assertThat(uids(Pod.class)).hasSize(2).isEqualTo(pods);
        assertThat(cluster.list(Pod.class)).noneMatch(Pod::isMarkedForDeletion);
        assertThat(memberState(operator)).isNotEmpty().isEqualTo(memberState);
    }

    private String memberState(String operator) {
        return cluster.get(Quorum.class, "a")
                .getMetadata()
                .getAnnotations()
                .getOrDefault(operator + "/member-state", "");
    }
}
