package io.davit.etcd.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.etcd.change.ChangeRecorder;
import io.davit.etcd.copy.SnapshotCopies;
import io.davit.etcd.maintenance.Upkeep;
import io.davit.etcd.member.EtcdException.Reason;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.DirectoryPlace;
import io.davit.repository.crypto.Key;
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

    private static final User ROOT = new User("root", "sesame");
    private static final String AS_ROOT = "--user=root:sesame";
    private static final Duration TTL = Duration.ofSeconds(3);

    @TempDir
    private Path folder;

    /** Its tokens expire however often they are used. */
    private EtcdServer start() throws Exception {
        KeyPair keys = KeyPairGenerator.getInstance("RSA").generateKeyPair();
        EtcdServer etcd = EtcdServer.start(
                folder,
                "--bcrypt-cost=4",
                "--auth-token=jwt,pub-key=%s,priv-key=%s,sign-method=RS256,ttl=%ds"
                        .formatted(
                                pem("PUBLIC", keys.getPublic().getEncoded()),
                                pem("PRIVATE", keys.getPrivate().getEncoded()),
                                TTL.toSeconds()));
        etcd.run("user", "add", "root:sesame");
        etcd.run("user", "add", "guest:welcome");
        etcd.run("role", "add", "root");
        etcd.run("user", "grant-role", "root", "root");
        return etcd;
    }

    private Path pem(String kind, byte[] key) throws Exception {
        return Files.writeString(
                folder.resolve(kind),
                "-----BEGIN %1$s KEY-----\n%2$s\n-----END %1$s KEY-----\n"
                        .formatted(kind, Base64.getMimeEncoder().encodeToString(key)));
    }

    @Test
    void snapshotsChangesAndMaintenanceOutliveTheirToken() throws Exception {
        try (EtcdServer etcd = start();
                Member member = Member.at(etcd.url(), null, ROOT);
                Repository repository = Repository.open(
                        new DirectoryPlace(folder.resolve("copies")), Key.of(Key.random()), InstantSource.system())) {
            etcd.run("auth", "enable");
            SnapshotCopies copies = new SnapshotCopies(repository, folder.resolve("scratch"), InstantSource.system());
            Run first = copies.take(member, new RunId("shop/etcd/main", "first"), "test", _ -> {});
            try (ChangeRecorder recorder = new ChangeRecorder(member, SnapshotCopies.chain(repository, first), 1)) {
                Instant expired = Instant.now().plus(TTL).plusSeconds(1);
                while (Instant.now().isBefore(expired)) {
                    recorder.goOn();
                }
                String lease = etcd.run(AS_ROOT, "lease", "grant", "3600").split(" ", -1)[1];
                etcd.run(AS_ROOT, "put", "ship", "sound", "--lease=" + lease);
                while (recorder.written() < 2) {
                    recorder.goOn();
                }
            }
            // This makes all tokens invalid, too.
            etcd.run(AS_ROOT, "user", "add", "other:word");
            member.compact(2);
            member.defragment();
            assertThat(new Upkeep(List.of(member), 0, true, false, _ -> {})
                            .run()
                            .members())
                    .hasSize(1);
            Run second = copies.take(member, new RunId("shop/etcd/main", "second"), "test", _ -> {});
            assertThat(copies.prove(second).passed()).isTrue();
            assertThat(SnapshotCopies.chain(repository, first).after(1, 2).leases())
                    .containsValue(3600L);
        }
    }

    @Test
    void saysWhyCredentialsAreRejected() throws Exception {
        try (EtcdServer etcd = start();
                Member root = Member.at(etcd.url(), null, ROOT);
                Member nobody = Member.at(etcd.url(), null);
                Member guest = Member.at(etcd.url(), null, new User("guest", "welcome"));
                Member wrong = Member.at(etcd.url(), null, new User("root", "guessed"))) {
            assertThat(root.snapshot()).as("before authentication is enabled").hasNext();
            etcd.run("auth", "enable");

            root.catchUp();
            for (Member member : List.of(nobody, guest, wrong)) {
                assertThatThrownBy(member::catchUp)
                        .hasMessageContaining("root role")
                        .hasMessageNotContaining("guessed")
                        .isInstanceOfSatisfying(
                                EtcdException.class, e -> assertThat(e.reason()).isEqualTo(Reason.Denied));
            }
        }
    }
}
