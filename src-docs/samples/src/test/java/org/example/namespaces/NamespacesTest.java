package org.example.namespaces;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.time.Duration;
import org.junit.jupiter.api.Test;

@OperatorTest({NamespaceDefaults.class, PreviewCleanup.class})
class NamespacesTest {

    static final String NAMESPACE = "apiVersion: v1\nkind: Namespace\nmetadata: {name: %s, labels: {%s}}";
    static final String SOURCE = "apiVersion: v1\nkind: Secret\nmetadata: {name: registry-source}\ndata: {token: %s}";

    @Test
    void generatesObjectsAndKeepsThemInSync(TestCluster cluster) {
        cluster.apply(NAMESPACE.formatted("team-blue", "example.com/team: blue"));
        TestCluster team = cluster.in("team-blue");
        team.delete(team.await(NetworkPolicy.class, "default-deny"));
        team.await(NetworkPolicy.class, "default-deny");

        cluster.in("default").apply(SOURCE.formatted("b2xk"));
        team.await(Secret.class, "registry");
        cluster.in("default").apply(SOURCE.formatted("bmV3"));
        team.await(Secret.class, "registry", it -> it.getData().containsValue("bmV3"));
        assertThat(cluster.find(Secret.class, "registry")).isEmpty();
    }

    @Test
    void deletesOnlyExpiredPreviews(TestCluster cluster) {
        Namespace preview = cluster.apply(NAMESPACE.formatted("preview-1", "example.com/preview: 'true'"));
        cluster.apply(NAMESPACE.formatted("preview-kept", "example.com/preview: 'false'"));
        cluster.awaitIdle();
        cluster.advance(Duration.ofDays(6));
        cluster.awaitIdle();
        assertThat(cluster.get(Namespace.class, "preview-1").isMarkedForDeletion())
                .isFalse();

        cluster.advance(Duration.ofDays(2));
        cluster.awaitDeleted(preview);
        assertThat(cluster.get(Namespace.class, "preview-kept").isMarkedForDeletion())
                .isFalse();
    }
}
