package io.davit.operator.runtime.reconcile.dependent;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Template;
import io.davit.operator.runtime.reconcile.Site;
import io.davit.operator.runtime.reconcile.SteppedOperator;
import io.davit.operator.runtime.reconcile.TestNamespace;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Neither a release nor a recreation deletes data. */
class DataRetentionTest {

    @Operator(name = "sites")
    static class First {
        @Desired(value = "data", awaited = false, recreate = true)
        PersistentVolumeClaim data(Site site) {
            return claim(site);
        }

        @Desired("login")
        Secret login(Site site) {
            return new Secret();
        }

        @Desired("settings")
        ConfigMap settings(Site site) {
            return new ConfigMap();
        }
    }

    @Operator(name = "sites")
    static class Second extends First {
        @Desired(value = "uploads", awaited = false)
        PersistentVolumeClaim uploads(Site site) {
            return claim(site);
        }

        @Desired("key")
        Secret key(Site site) {
            return new Secret();
        }

        @Desired("theme")
        ConfigMap theme(Site site) {
            return new ConfigMap();
        }
    }

    @Operator(name = "sites", retired = Secret.class)
    static class WithoutSecrets {
        @Desired("settings")
        ConfigMap settings(Site site) {
            return new ConfigMap();
        }
    }

    @Operator(name = "sites")
    static class Servers {
        @Desired(recreate = true, awaited = false)
        StatefulSet servers(Site site) {
            StatefulSet set = site.workload(StatefulSet.class, "");
            set.getSpec().setServiceName(site.getSpec().note());
            return set.edit()
                    .editSpec()
                    .withNewPersistentVolumeClaimRetentionPolicy("Delete", "Retain")
                    .endSpec()
                    .build();
        }
    }

    @RegisterExtension
    final TestNamespace namespace = new TestNamespace();

    @RegisterExtension
    final SteppedOperator operator = new SteppedOperator(namespace);

    private static PersistentVolumeClaim claim(Site site) {
        return Template.of(
                        "spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: '${class}'}")
                .with("class", site.getSpec().note())
                .as(PersistentVolumeClaim.class);
    }

    private void install(Object release) {
        operator.start(release);
        namespace.createSite("a", 1);
        operator.settle("a");
    }

    @Test
    void rollbackPrunesOnlyWhatHoldsNoData() {
        install(new Second());

        operator.start(new First());

        assertThat(operator.settle("a")).containsExactly("deleted ConfigMap a-theme");
        assertThat(namespace.condition("a", "Ready")).startsWith("True");
        namespace.awaitEvent("Normal Retained Retained PersistentVolumeClaim a-uploads, because");
        namespace.awaitEvent("Normal Retained Retained Secret a-key, because");
    }

    @Test
    void retiringAKindDeletesItsData() {
        install(new First());

        operator.start(new WithoutSecrets());

        assertThat(operator.settle("a")).containsExactly("deleted Secret a-login");
    }

    @Test
    void claimIsNotRecreated() {
        install(new First());

        assertEditIsRejected(PersistentVolumeClaim.class, "a-data");
    }

    @Test
    void statefulSetIsNotRecreatedIfThatDeletesItsClaims() {
        install(new Servers());

        assertEditIsRejected(StatefulSet.class, "a");
    }

    private void assertEditIsRejected(Class<? extends HasMetadata> kind, String name) {
        HasMetadata before = namespace.get(kind, name);
        namespace.edit("a", "note: second");

        assertThat(operator.step("a")).isEmpty();
        assertThat(namespace.condition("a", "Ready")).startsWith("False Invalid");
        assertThat(namespace.get(kind, name)).isEqualTo(before);
    }
}
