package io.davit.storage.encryption;

import io.davit.storage.Store;
import io.davit.storage.StoreContract;
import io.davit.storage.encryption.provider.Algorithm;
import io.davit.storage.encryption.provider.Provider;
import io.davit.storage.memory.MemoryStore;
import java.nio.file.Path;
import java.util.List;

class EncryptedStoreTest extends StoreContract {

    private static final List<Provider> PROVIDERS = List.of(Algorithm.AESGCM.with("key1", new byte[32]));

    @Override
    protected Store openEmpty() {
        return withEncryption(MemoryStore.create());
    }

    @Override
    protected Store openCheckpoint(Path directory) {
        return withEncryption(MemoryStore.open(directory));
    }

    private static Store withEncryption(Store store) {
        return new EncryptedStore(store, () -> PROVIDERS, resource -> () -> PROVIDERS);
    }
}
