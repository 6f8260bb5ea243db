package io.davit.operator.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Resources;
import io.davit.operator.TargetCluster;
import io.davit.operator.Template;
import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.reconcile.Site;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A namespace in a target belongs to one home namespace. */
class TargetNamespacesTest extends TargetFixture {

    @Operator
    static class Vaults {
        @TargetCluster
        String region(Site site) {
            return site.getSpec().note();
        }

        @Desired(in = "region", keep = true)
        Secret login(Site site, Optional<Secret> login) {
            return new Sites().login(site, login);
        }
    }

    @Operator
    static class Labels extends Sites {
        @Desired(in = "region")
        Namespace namespace(Site site) {
            return Template.of("metadata: {name: tenant-red, labels: {team: red}}")
                    .as(Namespace.class);
        }
    }

    @BeforeEach
    void enterRed() {
        enter("red");
    }

    private void enter(String name) {
        namespace = name;
        home.client()
                .resource(Template.of("metadata: {name: %s}".formatted(name)).as(Namespace.class))
                .serverSideApply();
    }

    /** The server has no namespace controller. */
    private void replaceNamespace() {
        Resource<Namespace> red = home.client().namespaces().withName("red");
        red.delete();
        Namespace terminating = red.require();
        terminating.getSpec().setFinalizers(null);
        home.client().raw("/api/v1/namespaces/red/finalize", "PUT", terminating);
        TestServer.await("the namespace is deleted", () -> red.get() == null);
        enter("red");
    }

    private Site delete(String name) {
        Site saved = site(name).require();
        site(name).delete();
        awaitDeleted(name);
        return saved;
    }

    private String password() {
        return Resources.text(
                eu.client().secrets().inNamespace("tenant-red").withName("a").require(), "password");
    }

    private Resource<Lease> claim() {
        return eu.client().leases().inNamespace("tenant-red").withName("davit-namespace");
    }

    @Test
    void createsTheNamespaceAndKeepsItAfterItsLastResource() {
        start(Sites.class);
        createReady("a", "eu");

        delete("a");

        assertThat(eu.client().namespaces().withName("tenant-red").require().isMarkedForDeletion())
                .isFalse();
        createReady("b", "eu");
    }

    @Test
    void letsAMethodAddToTheNamespace() {
        start(Labels.class);

        createReady("a", "eu");

        assertThat(eu.client()
                        .namespaces()
                        .withName("tenant-red")
                        .require()
                        .getMetadata()
                        .getLabels())
                .containsEntry("team", "red");
    }

    @Test
    void keepsATenantOutOfANamespaceThatAnotherPrefixLeadsTo() {
        start(
                Sites.class,
                "davit.operator.targets.west.kubeconfig=" + eu.kubeconfig(),
                "davit.operator.targets.west.namespace-prefix=tenant-west-");
        createReady("a", "west");

        enter("west-red");
        create("b", "eu");

        awaitCondition("b", "NamespaceTaken", "tenant-west-red", "prefixes that do not overlap");
        assertThat(eu.client().secrets().inNamespace("tenant-west-red").list().getItems())
                .extracting(Resources::name)
                .containsExactly("a");
        delete("b");
    }

    @Test
    void givesANewNamespaceOfAFormerNameNothingUntilItIsHandedOver() {
        start(Vaults.class);
        createReady("a", "eu");
        String password = password();
        delete("a");
        replaceNamespace();

        create("a", "eu");

        awaitCondition("a", "NamespaceTaken", "an earlier namespace named red", "Lease davit-namespace");
        stop();
        claim().delete();
        start(Vaults.class);
        awaitReady("a");
        assertThat(password()).isEqualTo(password);
    }

    @Test
    void takesNoPlacementForAProof() {
        start(Vaults.class);
        createReady("a", "eu");
        String placements = delete("a").getMetadata().getAnnotations().get(OPERATOR + "/target-placements");
        Resource<Secret> kept = eu.client().secrets().inNamespace("tenant-red").withName("a");
        Secret before = kept.require();
        replaceNamespace();

        Site forged = new Site();
        forged.getMetadata().setName("a");
        forged.getMetadata().setAnnotations(Map.of(OPERATOR + "/target-placements", placements));
        forged.setSpec(new Site.Spec("first", 1, "eu"));
        home.client().resource(forged).inNamespace("red").create();

        awaitCondition("a", "NamespaceTaken");
        assertThat(kept.require()).isEqualTo(before);
    }

    @Test
    void followsARestoredResourceThatHasNoObjectsLeft() {
        start(Sites.class);
        createReady("a", "eu");
        Site saved = delete("a");

        for (int restores = 0; restores < 2; restores++) {
            replaceNamespace();
            restore(saved);
            awaitReady("a");
            createReady("new", "eu");
            delete("a");
            delete("new");
        }
    }

    @Test
    void letsAnotherInstallationForTheSameNamespaceIn() {
        start(Sites.class);
        createReady("a", "eu");
        Lease claim = claim().require();

        start(Sites.class, "davit.operator.installation=other");

        createReady("b", "eu");
        assertThat(claim().require()).isEqualTo(claim);
    }
}
