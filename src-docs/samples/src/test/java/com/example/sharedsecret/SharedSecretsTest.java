package com.example.sharedsecret;

import static io.davit.test.OptionalFault.RESTART_BETWEEN_CHANGES;
import static io.davit.test.OptionalFault.RESTORED_DEPENDENTS;
import static io.davit.test.OptionalFault.UNREADABLE_NEIGHBOR;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.test.ExploreFaults;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.Secret;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OperatorTest(SharedSecrets.class)
class SharedSecretsTest {

    static final String REGISTRY = """
            apiVersion: v1
            kind: Secret
            metadata: {name: registry, labels: {example.com/share: "yes"}}
            stringData: {user: alice}
            """;
    static final String GUEST = """
            apiVersion: v1
            kind: Namespace
            metadata: {name: guest, labels: {wants.example.com/registry: %s}}
            """;

    @Test
    void copiesTheSecretToTheSelectedNamespaces(TestCluster cluster) {
        Secret registry = cluster.apply(REGISTRY);
        cluster.apply(GUEST.formatted(cluster.namespace()));
        Secret copy = cluster.in("guest").await(Secret.class, "registry");
        assertThat(copy.getData()).isEqualTo(registry.getData());

        Secret edited = cluster.apply(REGISTRY.replace("alice", "bob"));
        cluster.in("guest").await(Secret.class, "registry", it -> it.getData().equals(edited.getData()));

        cluster.apply(GUEST.replace("wants.example.com/registry: %s", ""));
        cluster.awaitDeleted(copy);
        cluster.awaitIdle();
    }

    @ExploreFaults
    @Tag("slow")
    void copiesTheSecretDespiteFaults(TestCluster cluster) {
        cluster.apply(GUEST.formatted(cluster.namespace()));
        Secret registry = cluster.apply(REGISTRY);
        Secret copy = cluster.in("guest").await(Secret.class, "registry");
        cluster.delete(registry);
        cluster.awaitDeleted(copy);
    }

    @ExploreFaults(atWrites = false, include = {UNREADABLE_NEIGHBOR, RESTORED_DEPENDENTS, RESTART_BETWEEN_CHANGES})
    @Tag("slow")
    void deletesTheCopyThroughRestoresAndRestarts(TestCluster cluster) {
        cluster.apply(GUEST.formatted(cluster.namespace()));
        cluster.apply(REGISTRY);
        cluster.in("guest").await(Secret.class, "registry");
        Secret edited = cluster.apply(REGISTRY.replace("alice", "bob"));
        cluster.in("guest").await(Secret.class, "registry", it -> it.getData().equals(edited.getData()));
        cluster.delete(edited);
        cluster.awaitDeleted(edited);
    }

    @Test
    void deletesTheCopies(TestCluster cluster) {
        cluster.apply(GUEST.formatted(cluster.namespace()));
        Secret registry = cluster.apply(REGISTRY);
        Secret copy = cluster.in("guest").await(Secret.class, "registry");

        cluster.apply(REGISTRY.replace("yes", "no"));
        cluster.awaitDeleted(copy);

        cluster.apply(REGISTRY);
        copy = cluster.in("guest").await(Secret.class, "registry");
        cluster.delete(registry);
        cluster.awaitDeleted(copy);
        cluster.awaitDeleted(registry);
    }

    @Test
    void ignoresASecretOfTheSameNameFromAnotherNamespace(TestCluster cluster) {
        cluster.apply(GUEST.replace("registry", "token").formatted("platform"));

        cluster.apply(REGISTRY.replace("registry", "token"));
        cluster.awaitIdle();
        assertThat(cluster.in("guest").find(Secret.class, "token")).isEmpty();
    }

    @Test
    void doesNotOverwriteAForeignSecret(TestCluster cluster) {
        cluster.apply(GUEST.replace("registry", "login").formatted(cluster.namespace()));
        Secret own = cluster.in("guest").apply(REGISTRY.replace("registry", "login").replace("yes", "no"));

        cluster.apply(REGISTRY.replace("registry", "login").replace("alice", "bob"));
        cluster.awaitIdle();
        assertThat(cluster.in("guest").get(Secret.class, "login").getData()).isEqualTo(own.getData());
    }
}
