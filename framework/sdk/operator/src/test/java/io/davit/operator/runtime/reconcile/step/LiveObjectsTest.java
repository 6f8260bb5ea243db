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

    @Operator(name = "sites", formerFieldManagers = "former")
    static final class Installers {
        final List<String> calls = new CopyOnWriteArrayList<>();

        @External(keep = true)
        void prepare(Site site, @Live Optional<ConfigMap> page) {
            calls.add(page.map(it -> "upgrade from " + textOf(it)).orElse("install"));
        }

        @Desired
        ConfigMap page(Site site, Done prepare) {
            return new ConfigMapBuilder().addToData("text", "former").build();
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
        createFormerPage(namespace.createSite("a", 1), "a");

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

    @Test
    void objectThatAwaitsItsAdoptionIsNotAbsent() {
        Installers installers = new Installers();
        operator.start(installers);
        Site site = namespace.createSite("a", 1);
        createFormerPage(site, "a");
        createFormerPage(site, "leftover");

        operator.postpone("a");
        operator.settle("a");

        assertThat(installers.calls).containsOnly("upgrade from former");
        assertThat(namespace.condition("a", "Ready")).startsWith("True");
    }

    @Test
    void newResourceHasNoObjectOfAnotherOne() {
        Installers installers = new Installers();
        operator.start(installers);
        createFormerPage(namespace.createSite("a", 1), "a");
        namespace.createSite("b", 1);

        operator.settle("b");

        assertThat(installers.calls).startsWith("install");
    }

    @Test
    void objectWithAnotherNameIsNotTakenForThatOfTheMethod() {
        Installers installers = new Installers();
        operator.start(installers);
        createFormerPage(namespace.createSite("a", 1), "leftover");

        operator.settle("a");
        assertThat(namespace.condition("a", "Ready"))
                .startsWith("False NotAdopted")
                .contains("leftover");
        assertThat(installers.calls).isEmpty();

        namespace.delete(ConfigMap.class, "leftover");
        operator.settle("a");
        assertThat(installers.calls).startsWith("install");
    }

    private void createFormerPage(Site site, String name) {
        namespace.create(
                ConfigMap.class,
                name,
                "data: {text: former}, metadata: {ownerReferences: [{apiVersion: %s, kind: Site, name: a, uid: %s, controller: true}]}"
                        .formatted(site.getApiVersion(), site.getMetadata().getUid()));
    }

    private static String textOf(ConfigMap page) {
        return String.valueOf(page.getData().get("text"));
    }
}
