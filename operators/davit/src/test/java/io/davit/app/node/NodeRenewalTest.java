package io.davit.app.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.admin.client.ClientConfig;
import io.davit.apiserver.DavitServerOptions;
import io.davit.app.server.RunningServer;
import io.davit.app.server.ServerAddresses;
import io.davit.controllers.ControlPlane;
import io.davit.pki.Kubeconfig;
import io.davit.storage.compaction.CompactionSchedule;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class NodeRenewalTest {

    @TempDir
    Path temp;

    @Test
    void renewsNodeCertificateUsingCurrentCertificate() throws Exception {
        try (RunningServer runningServer = RunningServer.launch(new RunningServer.StartupConfig(
                temp.resolve("data"),
                true,
                0,
                null,
                CompactionSchedule.DEFAULT_KEEP,
                ControlPlane.controllers().stream()
                        .filter(each -> each.name().startsWith("certificatesigningrequest"))
                        .toList(),
                null,
                false,
                ServerAddresses.LOOPBACK,
                DavitServerOptions::withBootstrapTokens,
                null))) {
            Instant now = Instant.now();
            JoinToken token = JoinToken.create(ClientConfig.read(runningServer.kubeconfig()), now.plusSeconds(600));
            NodeIdentity identity = new NodeIdentity(temp, "one");
            Kubeconfig first = identity.join(token.discoverCluster(runningServer.address()), now);
            Instant end = first.user().certificate().getNotAfter().toInstant();

            assertThat(identity.renewIfDue(first, now)).isEqualTo(first);
            Kubeconfig second = identity.renewIfDue(first, end.minusSeconds(3600));

            assertThat(second.user().owner()).isEqualTo("system:node:one");
            assertThat(second.user().key()).isNotEqualTo(first.user().key());
            assertThat(identity.load(now).orElseThrow().user().certificate())
                    .isEqualTo(second.user().certificate());

            NodeIdentity local = new NodeIdentity(temp.resolve("local"), "local");
            Kubeconfig signed = local.joinWithLocalSigner(
                    ClientConfig.read(runningServer.kubeconfig()),
                    runningServer.server().options().keyring().signer(),
                    now);
            assertThat(local.renewIfDue(signed, end).user()).isNotEqualTo(signed.user());
        }
    }
}
