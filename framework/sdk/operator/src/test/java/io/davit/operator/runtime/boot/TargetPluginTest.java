package io.davit.operator.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.runtime.kubeconfig.ScriptedPlugin;
import java.io.IOException;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A target whose kubeconfig has a credential plugin. */
@DisabledOnOs(OS.WINDOWS)
class TargetPluginTest extends TargetFixture {

    private ScriptedPlugin usePlugin() throws IOException {
        ScriptedPlugin plugin = new ScriptedPlugin(directory);
        plugin.respondWith(home.config().getOauthToken(), Instant.now().plusSeconds(3600));
        eu.writeKubeconfigWithUser(plugin.userYaml());
        return plugin;
    }

    @Test
    void keepsTheTokenThroughAnOutage() throws IOException {
        ScriptedPlugin plugin = usePlugin();
        eu.setMode(TestTarget.Mode.CLOSING_CONNECTIONS);
        start(Sites.class);
        create("a", "eu");
        awaitCondition("a", "TargetUnavailable", "is unavailable");

        eu.setMode(TestTarget.Mode.WORKING);

        awaitReady("a");
        assertThat(plugin.runs()).isOne();
    }

    @Test
    @Tag("slow")
    void reportsAPluginThatHangsAndTakesItsLateResult() throws IOException {
        ScriptedPlugin plugin = usePlugin();
        plugin.setHanging(true);
        start(Sites.class, "davit.operator.max-concurrent-reconciles=1");
        create("a", "eu");
        createReady("b", "us");
        awaitCondition("a", "TargetUnavailable", "its credential plugin has not responded");

        plugin.setHanging(false);

        awaitReady("a");
        assertThat(plugin.runs()).isOne();
    }
}
