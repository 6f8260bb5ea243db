package io.davit.repository;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.json.Json;
import io.davit.repository.blobstore.InMemoryBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunWriter;
import io.davit.repository.run.Verification;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A store that denies deletes. */
class RetentionLockTest {

    private static final RunId RUN_ID = new RunId("shop/nightly", "monday");

    private boolean locked = true;
    private boolean verificationsLocked;

    private final InMemoryBlobStore store = new InMemoryBlobStore() {
        @Override
        public void delete(String name) {
            if (locked || (verificationsLocked && name.startsWith("verifications/"))) {
                throw new RepositoryException(RepositoryException.Reason.Denied, "locked");
            }
            super.delete(name);
        }
    };
    private final Repository repository =
            Repository.open(store, KeyEncryptionKey.of(KeyEncryptionKey.generateKeyBytes()), InstantSource.system());

    @Test
    void writeProbesLeaveOneFileUntilRetentionLockExpires() {
        assertThat(List.of(repository.probeWriteAccess(), repository.probeWriteAccess(), repository.probeWriteAccess()))
                .allMatch(WriteProbe::deletesDenied);
        assertThat(store.list("probe/")).hasSize(1);

        locked = false;
        assertThat(repository.probeWriteAccess().deletesDenied()).isFalse();
        assertThat(store.list("probe/")).isEmpty();
    }

    @Test
    void keepsRunWholeUntilTheLockOfItsNewestFileExpires() {
        locked = false;
        verificationsLocked = true;
        try (RunWriter writer = repository.beginRun(RUN_ID)) {
            writer.add("data", new byte[1]);
            writer.commit(Json.object());
        }
        repository.recordVerification(RUN_ID, new Verification(Instant.EPOCH, true, 1, "intact"));
        var files = store.list("");

        assertThat(repository.isRetentionLocked(RUN_ID)).isTrue();
        assertThat(store.list("")).isEqualTo(files);

        verificationsLocked = false;
        assertThat(repository.isRetentionLocked(RUN_ID)).isFalse();
        assertThat(repository.runs()).singleElement().matches(Run::isVerified);
    }

    @Test
    void retriesAndReverifiesRunWhileDeletesAreDenied() {
        repository.beginRun(RUN_ID).close();
        try (RunWriter writer = repository.beginRun(RUN_ID)) {
            writer.add("data", new byte[1]);
            writer.commit(Json.object());
        }
        repository.recordVerification(RUN_ID, new Verification(Instant.EPOCH, false, 1, "damaged"));
        repository.recordVerification(RUN_ID, new Verification(Instant.EPOCH.plusSeconds(1), true, 1, "intact"));

        assertThat(repository.isRetentionLocked(RUN_ID)).isTrue();
        locked = false;
        assertThat(repository.isRetentionLocked(RUN_ID)).isFalse();
        assertThat(repository.runs()).singleElement().matches(Run::isVerified);
    }
}
