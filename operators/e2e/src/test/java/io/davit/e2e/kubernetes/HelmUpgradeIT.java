package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.Checkout;
import io.davit.e2e.Guide;
import io.davit.e2e.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code helm upgrade} from released charts and from Helm 3, on a real control plane. */
@Tag("e2e")
class HelmUpgradeIT {

    private static final String RELEASE_COMMIT = "1271ef77";

    private static final String RELEASE_WITH_SCHEDULES = "01e15336";
    private static final String NIGHTLY_BACKUP_FLAGS = " --set backupLocation.spec.directory.path=objects"
            + ",schedules.nightly.schedule=@daily,schedules.nightly.source=default,schedules.nightly.retention=";
    private static final String UPGRADE_COMMAND = "helm upgrade davit charts/backup" + NIGHTLY_BACKUP_FLAGS;

    private final Terminal terminal = Checkout.newTerminal();

    @TempDir
    private Path temp;

    @BeforeEach
    void start() throws Exception {
        terminal.run(
                "export KUBECONFIG=" + terminal.run(controlPlaneCommand("up")).strip());
        terminal.run("git archive %s charts | tar -x -C %s".formatted(RELEASE_COMMIT, quote(temp)));
    }

    @AfterEach
    void stop() throws Exception {
        terminal.run(controlPlaneCommand("down"));
    }

    @Test
    void upgradesTheUmbrellaChartAndKeepsResources() throws Exception {
        install("operators");
        terminal.run("kubectl wait crd --all --for condition=Established");
        terminal.run("echo %s | kubectl apply -f -"
                .formatted(quote(Guide.readPage("backup.md").yamlContaining("kind: Backup\n"))));
        terminal.run("kubectl create secret generic davit-backup-key --namespace operators --from-literal password=a");
        String objects = "kubectl get backups,crds,deployments,secrets --all-namespaces --no-headers"
                + " -o custom-columns=:.metadata.name,:.metadata.uid | tr -s ' '";
        List<String> removed = new ArrayList<>(terminal.run(objects).lines().toList());

        upgrade("operators");

        removed.removeAll(terminal.run(objects).lines().toList());
        assertThat(removed).singleElement().asString().contains("watchdog");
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

    @Test
    void helm4UpgradesSchedulesInstalledByHelm3() throws Exception {
        terminal.run("rm -r %2$s/charts; git archive %1$s charts | tar -x -C %2$s"
                .formatted(RELEASE_WITH_SCHEDULES, quote(temp)));
        terminal.run("helm-3 install davit " + quote(temp.resolve("charts/backup")) + NIGHTLY_BACKUP_FLAGS
                + "7,schedules.nightly.timeZone=UTC");
        terminal.run("kubectl patch backup nightly --type merge --patch 'spec: {suspend: true}'");
        String installed = getBackupFields("{.metadata.uid}");

        assertThat(terminal.run("! " + UPGRADE_COMMAND + "7,backupLocation.spec.directory.path=other"))
                .contains("Helm cannot change BackupLocation default");
        assertThat(terminal.run("! " + UPGRADE_COMMAND + "-1")).contains("spec.retention");
        assertThat(getBackupFields("{.metadata.uid}")).isEqualTo(installed);

        terminal.run(UPGRADE_COMMAND + 9);
        assertThat(getBackupFields("{.spec.retention} {.spec.suspend}{.spec.timeZone}"))
                .isEqualTo("9 true");

        // No pod runs, so this adoption fails.
        terminal.run("! " + UPGRADE_COMMAND + "9 --wait --timeout 2s");
        terminal.run(UPGRADE_COMMAND.replace("helm ", "helm-3 ") + 10);
        assertThat(getBackupFields("{.spec.retention} {.spec.suspend}")).isEqualTo("10 true");

        String adopted = getBackupFields("{.metadata.uid}");
        terminal.run(UPGRADE_COMMAND + 10);
        terminal.run(UPGRADE_COMMAND + 7);
        assertThat(getBackupFields("{.metadata.uid} {.spec.retention}")).isEqualTo(adopted + " 7");
    }

    @Test
    void helm4UpdatesScheduleInPlaceAndWaitsForReadiness() throws Exception {
        terminal.run("helm install davit charts/backup" + NIGHTLY_BACKUP_FLAGS + "7,replicas=0");
        String installed = getBackupFields("{.metadata.uid}");

        assertThat(terminal.run("! " + UPGRADE_COMMAND + "9,replicas=0 --wait --timeout 10s"))
                .contains("nightly", "InProgress");

        assertThat(getBackupFields("{.metadata.uid} {.spec.retention}")).isEqualTo(installed + " 9");
    }

    private String getBackupFields(String fields) throws IOException, InterruptedException {
        return terminal.run("kubectl get backups -o jsonpath='{range .items[*]}%s{end}'".formatted(fields));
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

    private String controlPlaneCommand(String verb) {
        return Checkout.scriptPath("control-plane") + " " + verb + " " + quote(temp.resolve("control-plane"));
    }
}
