package io.davit.operator.runtime.reconcile.step;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Cleanup;
import io.davit.operator.Derived;
import io.davit.operator.Desired;
import io.davit.operator.Done;
import io.davit.operator.External;
import io.davit.operator.Live;
import io.davit.operator.Operator;
import io.davit.operator.Resources;
import io.davit.operator.runtime.reconcile.Site;
import io.davit.operator.runtime.reconcile.SteppedOperator;
import io.davit.operator.runtime.reconcile.TestNamespace;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class LiveObjectsTest {

    /** A change of the page waits for a backup of its running version. */
    @Operator(name = "sites")
    static final class Backups {
        @Desired("backup")
        Optional<Secret> backup(Site site, @Live Optional<ConfigMap> page) {
            return page.map(LiveObjectsTest::textOf)
                    .filter(running -> !running.equals(site.getSpec().note()))
                    .map(running ->
                            new SecretBuilder().addToStringData("text", running).build());
        }

        @Desired
        ConfigMap page(Site site, Optional<Secret> backup) {
            return new ConfigMapBuilder()
                    .addToData("text", site.getSpec().note())
                    .build();
        }
    }

    @Operator(name = "sites")
    static final class Indexes {
        final List<String> calls = new CopyOnWriteArrayList<>();

        @Desired
        ConfigMap page(Site site, Done index) {
            return new ConfigMapBuilder()
                    .addToData("text", site.getSpec().note())
                    .build();
        }

        @Derived
        String text(Site site, @Live Optional<ConfigMap> page) {
            return page.map(LiveObjectsTest::textOf).orElse("none");
        }

        @External
        void index(Site site, @Live Optional<ConfigMap> page) {
            calls.add("index " + text(site, page));
        }

        @Cleanup
        void remove(Site site, Optional<String> text) {
            calls.add("remove " + text.orElseThrow());
        }
    }

    @RegisterExtension
    final TestNamespace namespace = new TestNamespace();

    @RegisterExtension
    final SteppedOperator operator = new SteppedOperator(namespace);

    @Test
    void methodSeesTheObjectBeforeAndAfterTheChangeThatWaitsForIt() {
        operator.start(new Backups());
        namespace.createSite("a", 1);
        assertThat(operator.settle("a")).containsExactly("created ConfigMap a");

        namespace.edit("a", "note: second");
        Report change = operator.reconcile("a");

        assertThat(operator.writesOf(change)).containsExactly("created Secret a-backup", "changed ConfigMap a");
        assertThat(change.requeue().delay()).isZero();
        assertThat(operator.settle("a")).containsExactly("deleted Secret a-backup");
    }

    @Test
    void adoptedObjectIsNotChangedBeforeTheMethodHasSeenIt() {
        operator.start(new Backups());
        Site site = namespace.createSite("a", 1);
        namespace.create(
                ConfigMap.class,
                "a",
                "data: {text: former}, metadata: {ownerReferences: [{apiVersion: %s, kind: Site, name: a, uid: %s, controller: true}]}"
                        .formatted(site.getApiVersion(), site.getMetadata().getUid()));

        operator.postpone("a");

        assertThat(operator.step("a")).containsExactly("created Secret a-backup", "changed ConfigMap a");
        assertThat(Resources.text(namespace.get(Secret.class, "a-backup"), "text"))
                .isEqualTo("former");
    }

    @Test
    void externalMethodFollowsTheObjectAndACleanupHasItsCopy() {
        Indexes indexes = new Indexes();
        operator.start(indexes);
        namespace.createSite("a", 1);
        operator.settle("a");
        assertThat(indexes.calls).containsExactly("index none", "index first");

        namespace.delete(Site.class, "a");
        namespace.delete(ConfigMap.class, "a");
        operator.reconcile("a");
        operator.awaitCalls();

        assertThat(indexes.calls).last().isEqualTo("remove first");
    }

    private static String textOf(ConfigMap page) {
        return String.valueOf(page.getData().get("text"));
    }
}
