package io.davit.app.store;

import io.davit.apiserver.replicas.StoredKeys;
import io.davit.storage.Entry;
import io.davit.storage.ForwardingStore;
import io.davit.storage.Page;
import io.davit.storage.Store;
import io.davit.storage.encryption.SecretEncryptingStore;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The source of a copy that needs no passphrase afterwards: it lists decrypted Secrets, and omits their key. */
final class DecryptedSource extends ForwardingStore {

    private DecryptedSource(Store decrypting) {
        super(decrypting);
    }

    /** @throws io.davit.storage.StoreException if the passphrase is wrong */
    static Store of(Store source, StoredKeys keys) {
        return StoredKeys.hasSecretsKey(source)
                ? new DecryptedSource(new SecretEncryptingStore(source, keys.openSecretsKey(source)))
                : source;
    }

    @Override
    public Page list(String prefix, @Nullable String after, int limit, long revision) {
        Page page = store.list(prefix, after, limit, revision);
        List<Entry> entries = page.entries().stream()
                .filter(entry -> !entry.key().equals(StoredKeys.SECRETS_KEY))
                .toList();
        return entries.isEmpty() && page.more()
                ? list(prefix, StoredKeys.SECRETS_KEY, limit, revision)
                : new Page(entries, page.revision(), page.more(), page.remaining());
    }
}
