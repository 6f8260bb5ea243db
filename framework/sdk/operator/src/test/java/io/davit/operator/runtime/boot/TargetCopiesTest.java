package io.davit.operator.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.reconcile.Site;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** Only one copy of an installation works in a target. */
@ExtendWith(OutputCaptureExtension.class)
class TargetCopiesTest extends TargetFixture {

    private static Resource<Lease> heartbeats(TestServer server) {
        return server.client().leases().withName("davit-targets");
    }

    private static void raiseTerm(TestServer server) {
        heartbeats(server)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\": {\"annotations\": {\"davit.io/term\": \"1\"}}}");
    }

    private void rewindTo(Lease earlier) {
        stop();
        earlier.getMetadata().setResourceVersion(null);
        home.client().resource(earlier).update();
    }

    @Test
    void aCloneRunsNoCleanupAndCanRetain() {
        start(TargetMovesTest.Databases.class);
        createReady("a", "eu");
        Lease cloned = heartbeats(home).require();
        start(TargetMovesTest.Databases.class);
        createReady("b", "eu");
        rewindTo(cloned);
        start(TargetMovesTest.Databases.class);
        awaitCondition("a", "another copy");
        Map<String, String> databases = bean(TargetMovesTest.Databases.class).passwords;
        assertThat(databases).isEmpty();
        databases.put("a", passwordOf(eu, "a"));

        site("a").delete();
        awaitCondition("a", "another copy");
        awaitIdle();
        annotate("a", "davit.io/deletion-policy", "Retain");

        awaitDeleted("a");
        assertThat(databases).containsOnlyKeys("a");
        assertThat(textOf(eu, "a")).isEqualTo("first");
    }

    @Test
    @Tag("slow")
    void aCloneChangesNothingUntilItReplacesTheOriginal(CapturedOutput log) {
        start(Sites.class);
        createReady("a", "eu");
        Lease cloned = heartbeats(home).require();
        start(Sites.class);
        patch("a", "{'spec': {'image': 'original'}}");
        awaitReady("a");
        rewindTo(cloned);
        patch("a", "{'spec': {'image': 'clone'}}");

        start(Sites.class);

        assertThat(awaitCondition("a", "TargetUnavailable", "another copy of the installation production"))
                .doesNotContain("kubectl");
        assertThat(log).contains("kubectl annotate --overwrite lease davit-targets -n default davit.io/term=1");
        assertThat(textOf(eu, "a")).isEqualTo("original");
        raiseTerm(home);
        awaitReady("a");
        assertThat(textOf(eu, "a")).isEqualTo("clone");
    }

    @Test
    @Tag("slow")
    void oneCommandRecoversInAnotherClusterAndStopsTheOriginal(CapturedOutput log) {
        start(Sites.class);
        createReady("a", "eu");
        createReady("b", "us");
        String password = passwordOf(eu, "a");
        try (TestServer second = new TestServer()) {
            second.installCrds(Site.class);
            for (String name : List.of("a", "b")) {
                Site restored = site(name).require();
                restored.setSpec(new Site.Spec("restored", 1, restored.getSpec().note()));
                restore(second, restored);
            }
            try (var ignored = startOn(second, List.of(Sites.class))) {
                TestServer.await(
                        "the copy finds the original",
                        () -> log.getAll().contains("davit.io/term=1")
                                && heartbeats(second).get() != null);
                assertThat(textOf(eu, "a")).isEqualTo("first");

                raiseTerm(second);

                awaitCondition("a", "another copy");
                awaitCondition("b", "another copy");
                TestServer.await(
                        "the copy works in both targets",
                        () -> "restored".equals(textOf(eu, "a")) && "restored".equals(textOf(us, "b")));
                assertThat(passwordOf(eu, "a")).isEqualTo(password);
            }
        }
    }

    @Test
    @Tag("slow")
    void aRecoveryFromBeforeAMoveCreatesNothingWhileOneTargetIsStillFencedOff() {
        start(Sites.class);
        createReady("a", "eu");
        Site saved = site("a").require();
        patch("a", "{'spec': {'note': 'us'}}");
        confirmMove("a", "TargetChanged");
        awaitReady("a");
        stop();
        lose("a");
        restore(saved);
        Lease received = us.client().leases().withName("davit-installations").require();
        received.getMetadata().getAnnotations().replaceAll((key, heartbeat) -> "0/1000");
        us.client().resource(received).update();

        start(Sites.class);

        awaitCondition("a", "has yet to look for the objects in another target");
        raiseTerm(home);
        awaitCondition("a", "SecondCopy");
        assertThat(textOf(eu, "a")).isNull();
    }

    @Test
    void aSecondHomeClusterChangesNothingForTheFirst() throws IOException {
        start(Sites.class);
        createReady("a", "eu");
        ConfigMap page = eu.object(ConfigMap.class, "a").require();
        try (TestServer second = new TestServer()) {
            second.installCrds(Site.class);
            start(
                    Sites.class,
                    "davit.operator.clusters.default.kubeconfig=" + kubeconfigOf(home, "first"),
                    "davit.operator.clusters.second.kubeconfig=" + kubeconfigOf(second, "second"));
            patch("a", "{'spec': {'replicas': 2}}");
            awaitReady("a");
            createReady("b", "eu");
            assertThat(eu.object(ConfigMap.class, "a").require()).isEqualTo(page);

            start(Sites.class);
            for (String name : List.of("a", "b")) {
                site(name).delete();
                awaitDeleted(name);
                assertThat(textOf(eu, name)).isNull();
            }
        }
    }

    private Path kubeconfigOf(TestServer server, String name) throws IOException {
        return Files.writeString(
                directory.resolve(name),
                TestTarget.kubeconfigFor(
                        server.client().getMasterUrl().getPort(),
                        server.config().getOauthToken()));
    }
}
