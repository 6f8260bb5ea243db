package io.davit.e2e.standalone;

import static io.davit.e2e.Terminal.quote;

import io.davit.e2e.Checkout;
import io.davit.e2e.RunningCommand;
import io.davit.e2e.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/** The replicas share an etcd, which their own snapshot operator backs up. */
@Tag("e2e")
class ReplicasOnEtcdIT extends ReplicasContract {

    private final Terminal terminal = Checkout.newTerminal();
    private final String url = "http://127.0.0.1:" + ShopProcess.freePort();
    private final String peerUrl = "http://127.0.0.1:" + ShopProcess.freePort();
    private final String member = "--data-dir etcd --name m --initial-cluster m=" + peerUrl;
    private @Nullable RunningCommand etcd;

    @Override
    String startStore(ShopProject project) throws Exception {
        project.addDependency("io.davit", "davit-etcd-snapshot");
        terminal.run("cd " + temp);
        startEtcd();
        return "--davit.server.etcd.servers=" + url
                + " --davit.etcd-snapshot.directory=../backups --davit.etcd-snapshot.key-file=../backup.key";
    }

    private void startEtcd() throws IOException {
        etcd = terminal.start(
                "exec etcd %1$s --listen-client-urls %2$s --advertise-client-urls %2$s --listen-peer-urls %3$s --initial-advertise-peer-urls %3$s"
                        .formatted(member, url, peerUrl));
    }

    @Override
    void shareKeys(ShopProcess first, ShopProcess second) throws Exception {
        Path keys = Files.createDirectories(second.terminal().directory().resolve("data/pki"));
        first.terminal().run("cp -p data/pki/ca.* data/pki/front-proxy-ca.* data/pki/sa.* " + quote(keys));
    }

    @Override
    void backUpStore(ShopProcess replica) throws Exception {
        replica.apply(
                "apiVersion: davit.io/v1\nkind: EtcdSnapshot\nmetadata: {name: store}\nspec: {etcd: {endpoints: ['%s']}}"
                        .formatted(url));
        replica.awaitReady("etcdsnapshot/store");
    }

    @Override
    void restoreStore() throws Exception {
        stopEtcd();
        terminal.run("rm -r etcd && " + Checkout.DAVIT_COMMAND
                + " etcd restore --location backups/own --key-file backup.key " + member);
        startEtcd();
    }

    @AfterEach
    void stopEtcd() throws IOException {
        if (etcd != null) {
            etcd.close();
            etcd = null;
        }
    }
}
