package io.davit.etcd.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.etcd.change.ChangeRecorder;
import io.davit.etcd.maintenance.MaintenanceTask;
import io.davit.etcd.member.EtcdException.Reason;
import io.davit.etcd.repository.EtcdSnapshotRepository;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.FileBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.storage.etcd.EtcdServer;
import io.davit.storage.etcd.NeedsEtcd;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsEtcd
class AuthenticationTest {

    private static final EtcdUser ROOT_USER = new EtcdUser("root", "sesame");
    private static final String ROOT_USER_FLAG = "--user=root:sesame";
    private static final Duration TOKEN_TTL = Duration.ofSeconds(3);

    @TempDir
    private Path folder;

    /** Its tokens expire however often they are used. */
    private EtcdServer startEtcdWithJwtAuth() throws Exception {
        KeyPair keys = KeyPairGenerator.getInstance("RSA").generateKeyPair();
        EtcdServer etcd = EtcdServer.start(
                folder,
                "--bcrypt-cost=4",
                "--auth-token=jwt,pub-key=%s,priv-key=%s,sign-method=RS256,ttl=%ds"
                        .formatted(
                                writePem("PUBLIC", keys.getPublic().getEncoded()),
                                writePem("PRIVATE", keys.getPrivate().getEncoded()),
                                TOKEN_TTL.toSeconds()));
        etcd.runEtcdctl("user", "add", "root:sesame");
        etcd.runEtcdctl("user", "add", "guest:welcome");
        etcd.runEtcdctl("role", "add", "root");
        etcd.runEtcdctl("user", "grant-role", "root", "root");
        return etcd;
    }

    private Path writePem(String kind, byte[] key) throws Exception {
        return Files.writeString(
                folder.resolve(kind),
                "-----BEGIN %1$s KEY-----\n%2$s\n-----END %1$s KEY-----\n"
                        .formatted(kind, Base64.getMimeEncoder().encodeToString(key)));
    }

    @Test
    void reauthenticatesAfterTokenExpiry() throws Exception {
        try (EtcdServer etcd = startEtcdWithJwtAuth();
                MemberClient member = MemberClient.forEndpoint(etcd.url(), null, ROOT_USER);
                Repository repository = Repository.open(
                        new FileBlobStore(folder.resolve("copies")),
                        KeyEncryptionKey.of(KeyEncryptionKey.generateKeyBytes()),
                        InstantSource.system())) {
            etcd.runEtcdctl("auth", "enable");
            EtcdSnapshotRepository snapshotRepository =
                    new EtcdSnapshotRepository(repository, folder.resolve("scratch"), InstantSource.system());
            Run first = snapshotRepository.takeSnapshot(member, new RunId("shop/etcd/main", "first"), "test", _ -> {});
            try (ChangeRecorder recorder =
                    new ChangeRecorder(member, EtcdSnapshotRepository.changeLog(repository, first), 1)) {
                Instant expired = Instant.now().plus(TOKEN_TTL).plusSeconds(1);
                while (Instant.now().isBefore(expired)) {
                    recorder.poll();
                }
                String lease = etcd.runEtcdctl(ROOT_USER_FLAG, "lease", "grant", "3600")
                        .split(" ", -1)[1];
                etcd.runEtcdctl(ROOT_USER_FLAG, "put", "ship", "sound", "--lease=" + lease);
                while (recorder.writtenRevision() < 2) {
                    recorder.poll();
                }
            }
            // This makes all tokens invalid, too.
            etcd.runEtcdctl(ROOT_USER_FLAG, "user", "add", "other:word");
            member.compact(2);
            member.defragment();
            assertThat(new MaintenanceTask(List.of(member), 0, true, false, _ -> {})
                            .run()
                            .members())
                    .hasSize(1);
            Run second =
                    snapshotRepository.takeSnapshot(member, new RunId("shop/etcd/main", "second"), "test", _ -> {});
            assertThat(snapshotRepository.verify(second).passed()).isTrue();
            assertThat(EtcdSnapshotRepository.changeLog(repository, first)
                            .changesAfter(1, 2)
                            .leaseTtls())
                    .containsValue(3600L);
        }
    }

    @Test
    void reportsWhyCredentialsAreRejected() throws Exception {
        try (EtcdServer etcd = startEtcdWithJwtAuth();
                MemberClient root = MemberClient.forEndpoint(etcd.url(), null, ROOT_USER);
                MemberClient nobody = MemberClient.forEndpoint(etcd.url(), null);
                MemberClient guest = MemberClient.forEndpoint(etcd.url(), null, new EtcdUser("guest", "welcome"));
                MemberClient wrong = MemberClient.forEndpoint(etcd.url(), null, new EtcdUser("root", "guessed"))) {
            assertThat(root.streamSnapshot())
                    .as("before authentication is enabled")
                    .hasNext();
            etcd.runEtcdctl("auth", "enable");

            root.awaitLinearizableRead();
            for (MemberClient member : List.of(nobody, guest, wrong)) {
                assertThatThrownBy(member::awaitLinearizableRead)
                        .hasMessageContaining("root role")
                        .hasMessageNotContaining("guessed")
                        .isInstanceOfSatisfying(
                                EtcdException.class, e -> assertThat(e.reason()).isEqualTo(Reason.Denied));
            }
        }
    }
}
