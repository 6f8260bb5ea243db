package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.Checkout;
import io.davit.e2e.Guide;
import io.davit.e2e.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code helm upgrade} from the first released charts, on a real control plane. */
@Tag("e2e")
class HelmUpgradeIT {

    private static final String RELEASE = "1271ef77";

    private final Terminal terminal = Checkout.terminal();

    @TempDir
    private Path temp;

    @BeforeEach
    void start() throws Exception {
        terminal.run("export KUBECONFIG=" + terminal.run(controlPlane("up")).strip());
        terminal.run("git archive %s charts | tar -x -C %s".formatted(RELEASE, quote(temp)));
    }

    @AfterEach
    void stop() throws Exception {
        terminal.run(controlPlane("down"));
    }

    @Test
    void upgradesTheUmbrellaChartAndKeepsResources() throws Exception {
        install("operators");
        terminal.run("kubectl wait crd --all --for condition=Established");
        terminal.run("echo %s | kubectl apply -f -"
                .formatted(quote(Guide.page("backup.md").yaml("kind: Backup\n"))));
        String uids = "kubectl get backups,crds,deployments --all-namespaces -o jsonpath='{.items[*].metadata.uid}'";
        String[] before = terminal.run(uids).split(" ");

        upgrade("operators");

        assertThat(terminal.run(uids).split(" ")).contains(before);
    }

    @Test
    void upgradesTheSeparateCharts() throws Exception {
        String[] charts = {"etcd-snapshot", "backup", "hpa", "admission-webhooks", "control-plane"};
        for (String chart : charts) {
            install(chart);
        }

        for (String chart : charts) {
            upgrade(chart);
        }
    }

    private void install(String chart) throws IOException, InterruptedException {
        terminal.run("helm install %1$s %2$s --namespace %1$s --create-namespace"
                .formatted(chart, quote(temp.resolve("charts").resolve(chart))));
    }

    /** First with the old chart's values, where all newer ones are absent; then with today's defaults. */
    private void upgrade(String chart) throws IOException, InterruptedException {
        String upgrade = "helm upgrade %1$s charts/%1$s --namespace %1$s".formatted(chart);
        assertThat(terminal.run(upgrade + " --reuse-values")).contains("STATUS: deployed", "REVISION: 2");
        assertThat(terminal.run(upgrade + " --reset-values")).contains("STATUS: deployed", "REVISION: 3");
    }

    private String controlPlane(String verb) {
        return Checkout.script("control-plane") + " " + verb + " " + quote(temp.resolve("control-plane"));
    }
}
