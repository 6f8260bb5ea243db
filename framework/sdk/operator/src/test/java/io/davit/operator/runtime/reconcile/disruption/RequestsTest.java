package io.davit.operator.runtime.reconcile.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Waiting;
import io.davit.operator.runtime.reconcile.Site;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How often a request acts, depending on who writes it. */
class RequestsTest extends MemberTests {

    private static final String REPLACE = "davit.io/replace";

    @BeforeEach
    void install() {
        operator.start(new ObjectGroupTest.OfPods(guard));
        namespace.createSite("a", 2);
        recover();
    }

    @ParameterizedTest
    @CsvSource({"davit.io/replace, remove a-0", "davit.io/restart, restart a-0"})
    void manifestActsOnceHoweverOftenItIsApplied(String request, String call) {
        sync(Map.of(request, "a-0"));
        sync(Map.of(request, "a-0"));
        operator.start(new ObjectGroupTest.OfPods(guard));
        sync(Map.of(request, "a-0"));

        assertThat(guard.calls).containsExactly(call);
        assertThat(annotations()).containsEntry(request, "a-0");
    }

    @Test
    void bypassInAManifestSkipsTheGuardOnce() {
        guard.action = () -> {
            throw new Waiting("Lagging", "it lags");
        };
        sync(Map.of("davit.io/restart", "a-0", "davit.io/bypass-guard", "a-0"));
        assertThat(guard.calls).isEmpty();

        apply(Map.of("davit.io/restart", "a-0@again", "davit.io/bypass-guard", "a-0"));

        assertThat(operator.settle("a")).isEmpty();
        assertThat(guard.calls).containsExactly("restart a-0");
    }

    @Test
    void manifestActsAgainWithANewValueButNotWithAnEarlierOne() {
        for (String value : List.of("a-0", "a-1", "a-0@2", "a-1", "a-0")) {
            sync(Map.of(REPLACE, value));
        }

        assertThat(guard.calls).containsExactly("remove a-0", "remove a-1", "remove a-0");
        namespace.awaitEvent(
                "Warning RequestIgnored Ignored the annotation davit.io/replace, which has had this value before;"
                        + " to make a new request, run kubectl annotate --overwrite --field-manager=davit-admin"
                        + " sites.example.com a davit.io/replace=a-1@2");
    }

    @Test
    void manifestActsAgainAfterItHasLackedTheRequest() {
        sync(Map.of(REPLACE, "a-0"));
        sync(Map.of());
        sync(Map.of(REPLACE, "a-0"));

        assertThat(guard.calls).containsExactly("remove a-0", "remove a-0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"davit-admin", "kubectl-annotate"})
    void commandActsEachTime(String manager) {
        patch(manager, "a-0");
        patch(manager, "a-0");

        assertThat(guard.calls).containsExactly("remove a-0", "remove a-0");
        assertThat(annotations()).doesNotContainKey(REPLACE);
    }

    @Test
    void unknownToolThatPutsTheRequestBackRepeatsNothingAndIsNotFought() {
        patch("helm", "a-0");
        assertThat(annotations()).doesNotContainKey(REPLACE);

        patch("helm", "a-0");

        assertThat(guard.calls).containsExactly("remove a-0");
        assertThat(annotations()).containsKey(REPLACE);
    }

    @Test
    void commandBetweenTwoSyncsDoesNotRenewTheManifestsRequest() {
        sync(Map.of(REPLACE, "a-0"));
        patch("davit-admin", "a-1");
        sync(Map.of(REPLACE, "a-0"));

        assertThat(guard.calls).containsExactly("remove a-0", "remove a-1");
    }

    @Test
    void requestStaysWithoutEffectAfterItsRecordWasLost() {
        sync(Map.of(REPLACE, "a-0"));
        namespace.annotate("a", "sites/member-state", null);
        recover();

        sync(Map.of(REPLACE, "a-0"));

        assertThat(guard.calls).containsExactly("remove a-0");
    }

    @Test
    void requestThatHasActedMayNameAMemberThatIsGone() {
        sync(Map.of(REPLACE, "a-1"));
        namespace.edit("a", "replicas: 1");

        sync(Map.of(REPLACE, "a-1"));

        assertThat(roster()).containsExactly("a-0 ACTIVE");
    }

    private void sync(Map<String, String> annotations) {
        apply(annotations);
        recover();
    }

    private void apply(Map<String, String> annotations) {
        Site site = new Site();
        site.getMetadata().setName("a");
        site.getMetadata().setAnnotations(annotations);
        namespace
                .client()
                .resource(site)
                .inNamespace(namespace.name())
                .fieldManager("gitops")
                .forceConflicts()
                .serverSideApply();
    }

    private void patch(String manager, String value) {
        namespace
                .client()
                .resource(namespace.get(Site.class, "a"))
                .patch(
                        new PatchContext.Builder()
                                .withPatchType(PatchType.JSON_MERGE)
                                .withFieldManager(manager)
                                .build(),
                        "{\"metadata\": {\"annotations\": {\"%s\": \"%s\"}}}".formatted(REPLACE, value));
        recover();
    }

    /** Plays the controllers until all members are ready. */
    private void recover() {
        for (int round = 0; round < 3; round++) {
            operator.settle("a");
            namespace
                    .client()
                    .resources(PersistentVolumeClaim.class)
                    .inNamespace(namespace.name())
                    .list()
                    .getItems()
                    .stream()
                    .filter(PersistentVolumeClaim::isMarkedForDeletion)
                    .forEach(claim -> namespace.purge(
                            PersistentVolumeClaim.class, claim.getMetadata().getName()));
            namespace
                    .names(PersistentVolumeClaim.class)
                    .forEach(claim -> namespace.patchStatus(PersistentVolumeClaim.class, claim, "phase: Bound"));
            namespace.names(Pod.class).forEach(pod -> namespace.setReady(pod, true));
        }
        assertThat(problems()).isEmpty();
    }

    private Map<String, String> annotations() {
        return namespace.get(Site.class, "a").getMetadata().getAnnotations();
    }
}
