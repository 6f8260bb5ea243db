package io.davit.operator.runtime.reconcile.finalization;

import static io.davit.operator.runtime.reconcile.TestObjects.object;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Check;
import io.davit.operator.Cleanup;
import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Related;
import io.davit.operator.Resources;
import io.davit.operator.Selection;
import io.davit.operator.Stalled;
import io.davit.operator.Waiting;
import io.davit.operator.runtime.reconcile.Site;
import io.davit.operator.runtime.reconcile.SteppedOperator;
import io.davit.operator.runtime.reconcile.TestNamespace;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A resource that leaves the selector, returns to it, or is deleted between two reconciliations. */
@Tag("slow")
class FinalizationTest {

    @Operator(name = "sites", selector = "tier=managed")
    static final class Accounts {
        final List<String> calls = new CopyOnWriteArrayList<>();
        volatile Runnable closing = () -> {};
        volatile Runnable opening = () -> {};

        @Check
        void check(Site site) {
            if (site.getSpec().replicas() < 0) {
                throw new Stalled("Negative", "replicas is negative");
            }
        }

        @Related
        Selection<Secret> logins(Site site) {
            return Selection.labelled("for", "accounts");
        }

        @External
        String account(Site site, Optional<String> account) {
            calls.add("open " + account.orElse("new"));
            opening.run();
            return account.orElseGet(() -> "id-" + calls.size());
        }

        @Cleanup("account")
        void close(Site site, Optional<String> account, List<Secret> logins) {
            calls.add("close %s %s %s"
                    .formatted(
                            account.orElse("none"),
                            site.getSpec().note(),
                            logins.stream().map(Resources::name).sorted().toList()));
            closing.run();
        }

        @Desired
        ConfigMap settings(Site site) {
            return new ConfigMap();
        }
    }

    /** It has the name that java-operator-sdk would give to a finalizer. */
    @Operator(selector = "tier=managed")
    static final class Unnamed {
        @Cleanup
        void close(Site site) {}
    }

    @RegisterExtension
    final TestNamespace namespace = new TestNamespace();

    @RegisterExtension
    final SteppedOperator operator = new SteppedOperator(namespace);

    private final Accounts accounts = new Accounts();

    @Test
    void resourceThatLeavesTheSelectorKeepsEverythingAndContinuesWhenItReturns() {
        install();
        select(false);

        assertThat(operator.postpone("a")).isEqualTo(Requeue.WITH_BACKOFF);

        assertThat(namespace.names(ConfigMap.class)).containsExactly("a");
        assertThat(site().getFinalizers()).containsExactly("sites/finalizer");
        assertThat(namespace.condition("a", "Ready"))
                .startsWith("False NotManaged")
                .contains("tier=managed");
        namespace.awaitEvent("Warning NotManaged");

        select(true);

        assertThat(problems()).isEmpty();
        assertThat(accounts.calls).containsExactly("open new", "open id-1");
        assertThat(namespace.condition("a", "Stalled")).isEmpty();
    }

    @Test
    void resourceThatIsReplacedWithoutItsLabelAndAnnotationsKeepsItsRecord() {
        install();
        namespace.patch(Site.class, "a", "metadata: {labels: null, annotations: null}");

        operator.postpone("a");
        operator.start(accounts);
        select(true);

        assertThat(problems()).isEmpty();
        assertThat(accounts.calls).containsExactly("open new", "open id-1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # selected before | the metadata of the replacement
        true              | labels: {tier: managed}, annotations: {davit.io/paused: "true"}
        true              | ''
        false             | ''
        false             | labels: {tier: managed}
        """)
    void replacedResourceGetsItsFinalizerAndItsRecordBack(boolean selected, String metadata) {
        install();
        select(selected);
        operator.reconcileOrRetry("a");
        replace(metadata);

        operator.reconcileOrRetry("a");

        assertThat(site().getFinalizers()).containsExactly("sites/finalizer");
        operator.start(accounts);
        namespace.delete(Site.class, "a");
        namespace.annotate("a", "davit.io/paused", null);
        operator.reconcileOrRetry("a");
        assertThat(accounts.calls).endsWith("close id-1 first []");
    }

    @Test
    void pausedResourceGetsItsFinalizerBackAlthoughNothingIsStoredForIt() {
        install();
        operator.start(new Unnamed());
        operator.settle("a");
        replace("labels: {tier: managed}, annotations: {davit.io/paused: 'true'}");

        operator.reconcile("a");

        assertThat(site().getFinalizers()).containsExactly("sites.example.com/finalizer");
    }

    @Test
    void resourceThatIsCreatedPausedGetsNoFinalizer() {
        operator.start(accounts);
        namespace.createSite("a", 1);
        replace("labels: {tier: managed}, annotations: {davit.io/paused: 'true'}");

        assertThat(problems()).singleElement().asString().startsWith("Paused");
        assertThat(site().getFinalizers()).isEmpty();
    }

    @Test
    void replacedResourceThatAnotherInstallationHasTakenOverGetsNothingBack() {
        install();
        select(false);
        operator.postpone("a");
        replace("labels: {tier: other}, annotations: {sites/managed-by-selector: tier=other}");

        operator.finish("a");

        assertThat(site().getFinalizers()).isEmpty();
        assertThat(site().getMetadata().getAnnotations()).containsOnlyKeys("sites/managed-by-selector");
    }

    @Test
    void resourceOutsideTheSelectorIsCleanedUpWhenItIsDeleted() {
        install();
        select(false);
        operator.postpone("a");

        namespace.delete(Site.class, "a");
        operator.finish("a");

        assertThat(accounts.calls).containsExactly("open new", "close id-1 first []");
        assertThat(namespace
                        .client()
                        .resources(Site.class)
                        .inNamespace(namespace.name())
                        .list()
                        .getItems())
                .isEmpty();
    }

    @Test
    void recordThatIsRestoredAfterItsCleanupGetsANewAccount() {
        install();
        Map<String, String> saved = site().getMetadata().getAnnotations();
        namespace.delete(Site.class, "a");
        operator.reconcile("a");
        operator.finish("a");
        namespace.createSite("a", 1);
        saved.forEach((annotation, value) -> namespace.annotate("a", annotation, value));
        select(true);

        operator.settle("a");

        assertThat(accounts.calls).containsExactly("open new", "close id-1 first []", "open new");
    }

    @Test
    void cleanupGetsTheLastAcceptedSpecAndTheObjectsThatASelectionHasLost() {
        Stream.of("deleted", "kept")
                .forEach(name -> namespace.create(Secret.class, name, "metadata: {labels: {for: accounts}}"));
        install();
        namespace.delete(Secret.class, "deleted");
        operator.settle("a");
        namespace.edit("a", "replicas: -1, note: rejected");
        namespace.delete(Site.class, "a");

        assertThat(problems()).isEmpty();
        assertThat(accounts.calls).endsWith("close id-1 first [deleted, kept]");
    }

    @Test
    void cleanupDoesNotGetAnObjectThatAnotherHasReplaced() {
        namespace.create(Secret.class, "old", "metadata: {labels: {for: accounts}}");
        install();
        namespace.delete(Secret.class, "old");
        namespace.create(Secret.class, "new", "metadata: {labels: {for: accounts}}");
        operator.settle("a");
        namespace.delete(Site.class, "a");

        assertThat(problems()).isEmpty();
        assertThat(accounts.calls).endsWith("close id-1 first [new]");
    }

    @Test
    void deletionRepeatsACallWithoutAResultAtOnceAndWaitsForIt() {
        accounts.opening = FinalizationTest::refuse;
        install();
        namespace.delete(Site.class, "a");

        assertThat(problems())
                .last()
                .asString()
                .contains("waits for the result of account; to skip the cleanup", "deletion-policy=Retain");
        assertThat(accounts.calls).containsExactly("open new", "open new");
        assertThat(namespace.condition("a", "Ready")).startsWith("False");

        operator.reconcile("a");
        assertThat(accounts.calls).hasSize(2);
    }

    @Test
    void deletionDoesNotWaitForACallThatRejectsItsArguments() {
        accounts.opening = () -> {
            throw new IllegalArgumentException("invalid name");
        };
        install();
        namespace.delete(Site.class, "a");

        assertThat(problems()).isEmpty();
        assertThat(accounts.calls).endsWith("close none first []");
    }

    @Test
    void leavesAResourceThatAnotherInstallationHasMarked() {
        install();
        namespace.patch(
                Site.class,
                "a",
                "metadata: {labels: {tier: other}, annotations: {sites/managed-by-selector: tier=other}}");

        operator.finish("a");

        assertThat(accounts.calls).containsExactly("open new");
        assertThat(site().getFinalizers()).containsExactly("sites/finalizer");
        namespace.awaitEvent("Warning NotManaged");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # metadata                                                                                      | cause      | own
        finalizers: [sites.example.com/finalizer]                                                       | DELETED    | true
        finalizers: [sites.example.com/finalizer]                                                       | UNSELECTED | false
        finalizers: [sites.example.com/finalizer], annotations: {sites.example.com/note: mine}          | UNSELECTED | false
        finalizers: [sites.example.com/finalizer], annotations: {other/member-state: '{}'}              | UNSELECTED | false
        finalizers: [sites.example.com/finalizer], annotations: {sites.example.com/member-state: '{}'}  | UNSELECTED | true
        finalizers: [sites.example.com/finalizer], managedFields: [{manager: sites.example.com}]        | RELEASED   | true
        finalizers: [sites.example.com/finalizer], managedFields: [{manager: kubectl}]                  | RELEASED   | false
        finalizers: [other/finalizer]                                                                   | DELETED    | false
        """)
    void defaultFinalizerAloneDoesNotProveThatTheOperatorHasManagedAResource(
            String metadata, FinalizationStage.Cause cause, boolean own) {
        operator.start(new Unnamed());

        assertThat(operator.finalization()
                        .hasOwnFinalizer(object(Site.class, "a", "metadata: {" + metadata + "}"), cause))
                .isEqualTo(own);
    }

    private void install() {
        operator.start(accounts);
        namespace.createSite("a", 1);
        select(true);
        operator.settle("a");
    }

    /** As {@code kubectl replace} does. */
    private void replace(String metadata) {
        Site site = object(Site.class, "a", "metadata: {" + metadata + "}");
        site.getMetadata().setNamespace(namespace.name());
        site.getMetadata().setUid(null);
        site.getMetadata().setResourceVersion(site().getMetadata().getResourceVersion());
        site.setSpec(site().getSpec());
        namespace.client().resource(site).update();
    }

    private void select(boolean selected) {
        namespace.patch(Site.class, "a", "metadata: {labels: {tier: %s}}".formatted(selected ? "managed" : null));
    }

    private List<String> problems() {
        return operator.problemsOf(operator.reconcile("a"));
    }

    private Site site() {
        return namespace.get(Site.class, "a");
    }

    private static void refuse() {
        throw new Waiting("Refused", "the service refuses");
    }
}
