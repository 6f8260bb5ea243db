package io.davit.operator.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.runtime.Operators;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A target that fails affects only the resources that use it. */
class TargetOutageTest extends TargetFixture {

    @Test
    void startsWithoutATargetAndCatchesUp() {
        eu.setMode(TestTarget.Mode.CLOSING_CONNECTIONS);
        start(Sites.class);
        create("a", "eu");
        createReady("b", "us");

        awaitCondition("a", "TargetUnavailable", "the target eu is unavailable");
        assertThat(bean(Operators.class).clusters().getFirst().isHealthy()).isTrue();

        eu.setMode(TestTarget.Mode.WORKING);
        awaitReady("a");
    }

    @Test
    void makesDeletionsWaitUnlessTheyRetain() {
        start(Sites.class);
        createReady("a", "eu");
        createReady("b", "eu");
        eu.setMode(TestTarget.Mode.CLOSING_CONNECTIONS);
        awaitCondition("a", "TargetUnavailable");

        site("a").delete();
        site("b").delete();
        awaitCondition("a", "the target eu is unavailable", "davit.io/abandon-target=");
        annotate("b", "davit.io/deletion-policy", "Retain");
        awaitDeleted("b");

        eu.setMode(TestTarget.Mode.WORKING);
        awaitDeleted("a");
        assertThat(Arrays.asList(textOf(eu, "a"), textOf(eu, "b"))).containsExactly(null, "first");
    }

    @Test
    void remembersATargetThroughAReplaceDuringItsOutage() {
        start(Sites.class);
        createReady("a", "eu");
        stop();
        eu.setMode(TestTarget.Mode.CLOSING_CONNECTIONS);
        start(Sites.class);
        awaitCondition("a", "TargetUnavailable");

        replace("a", "{'note': 'us'}");

        awaitCondition("a", "TargetChanged", "the objects are in the target eu");
        site("a").delete();
        awaitCondition("a", "the target eu is unavailable", "davit.io/abandon-target=");
        eu.setMode(TestTarget.Mode.WORKING);
        awaitDeleted("a");
        assertThat(textOf(eu, "a")).isNull();
    }

    /** A request that kept the only worker until its timeout would fail this test. */
    @Test
    void keepsNoWorkerForATargetThatHangs() {
        start(Sites.class, "davit.operator.max-concurrent-reconciles=1", "davit.operator.request-timeout=1h");
        List.of("a", "b", "c").forEach(name -> createReady(name, "eu"));
        awaitIdle();

        eu.setMode(TestTarget.Mode.HANGING);
        List.of("a", "b", "c").forEach(name -> patch(name, "{'spec': {'image': 'second'}}"));
        createReady("d", "us");
        awaitCondition("c", "TargetUnavailable");

        eu.setMode(TestTarget.Mode.WORKING);
        awaitReady("a");
        assertThat(textOf(eu, "a")).isEqualTo("second");
    }

    @Test
    void readsNewCredentialsWithoutARestart() throws IOException {
        eu.writeKubeconfig("expired");
        start(Sites.class);
        create("a", "eu");
        awaitCondition("a", "TargetUnavailable", "Unauthorized");

        eu.writeKubeconfig(home.config().getOauthToken());

        awaitReady("a");
    }
}
