package com.example.tenant;

import static io.davit.test.OptionalFault.RESTART_BETWEEN_CHANGES;
import static io.davit.test.OptionalFault.RESTORED_DEPENDENTS;
import static io.davit.test.OptionalFault.UNREADABLE_NEIGHBOR;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.test.ExploreFaults;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OperatorTest(Tenants.class)
class TenantsTest {

    static final String TENANT = """
            apiVersion: example.com/v1
            kind: Tenant
            metadata: {name: acme}
            spec: {stages: [dev, prod], administrators: [alice], quota: {pods: 10}}
            """;

    @Test
    void hasANamespaceForEachStage(TestCluster cluster) {
        Tenant acme = cluster.apply(TENANT);
        assertThat(cluster.awaitReady(acme).getStatus().namespaces()).containsExactly("acme-dev", "acme-prod");

        TestCluster dev = cluster.in("acme-dev");
        assertThat(dev.get(ResourceQuota.class, "acme").getSpec().getHard()).containsEntry("pods", new Quantity("10"));
        assertThat(dev.get(RoleBinding.class, "acme").getSubjects()).extracting("name").containsExactly("alice");
        dev.get(NetworkPolicy.class, "acme");
        cluster.awaitIdle();
    }

    @ExploreFaults
    @Tag("slow")
    void hasItsNamespacesDespiteFaults(TestCluster cluster) {
        // Tenants have no namespace: acme may be there from another test.
        cluster.awaitReady(cluster.apply(TENANT.replace("acme", "umbrella").replace("[dev, prod]", "[dev]")));
    }

    @ExploreFaults(atWrites = false, include = {UNREADABLE_NEIGHBOR, RESTORED_DEPENDENTS, RESTART_BETWEEN_CHANGES})
    @Tag("slow")
    void dropsAStageThroughRestoresAndRestarts(TestCluster cluster) {
        String initech = TENANT.replace("acme", "initech");
        cluster.awaitReady(cluster.apply(initech));
        Namespace dev = cluster.get(Namespace.class, "initech-dev");
        cluster.awaitReady(cluster.apply(initech.replace("dev, ", "")));
        cluster.awaitDeleted(dev);
    }

    @Test
    void followsAnEdit(TestCluster cluster) {
        cluster.awaitReady(cluster.apply(TENANT));
        Namespace dev = cluster.get(Namespace.class, "acme-dev");

        cluster.apply(TENANT.replace("dev, ", "").replace("alice", "bob"));
        cluster.awaitDeleted(dev);
        cluster.in("acme-prod")
                .await(RoleBinding.class, "acme", it -> it.getSubjects().getFirst().getName().equals("bob"));
        cluster.awaitIdle();
    }

    @Test
    void doesNotAdoptAForeignNamespace(TestCluster cluster) {
        cluster.apply("""
                apiVersion: v1
                kind: Namespace
                metadata: {name: other-dev}
                """);
        Tenant other = cluster.apply(TENANT.replace("acme", "other"));
        assertThat(cluster.awaitReason(other, "Exists").getMessage())
                .contains("Namespace other-dev already exists and does not belong to Tenant other");
    }

    @Test
    void leavesNothingBehind(TestCluster cluster) {
        Tenant acme = cluster.apply(TENANT);
        cluster.awaitReady(acme);
        Namespace prod = cluster.get(Namespace.class, "acme-prod");

        cluster.delete(acme);
        cluster.awaitDeleted(acme);
        cluster.awaitDeleted(prod);
    }
}
