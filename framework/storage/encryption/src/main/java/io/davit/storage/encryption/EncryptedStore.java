package io.davit.storage.encryption;

import io.davit.model.GroupResource;
import io.davit.model.json.Json;
import io.davit.storage.Entry;
import io.davit.storage.Store;
import io.davit.storage.StoreException;
import io.davit.storage.encryption.provider.Identity;
import io.davit.storage.encryption.provider.Provider;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A store that encrypts values before writing them to the underlying store. The first provider encrypts, and all
 * providers can decrypt. Checkpoints contain the encrypted values.
 *
 * <p>A value that cannot be decrypted affects no other value; its entry carries the cause.
 */
final class EncryptedStore extends TransformingStore {

    private static final byte[] ENCRYPTED_PREFIX = "k8s:enc:".getBytes(StandardCharsets.US_ASCII);

    /** The number of colons in a value's provider prefix, as in {@code k8s:enc:aesgcm:v1:key1:}. */
    private static final int PREFIX_COLON_COUNT = 5;

    private static final int MAX_REPORTED_PREFIX_BYTES = 200;

    private final Supplier<List<Provider>> providers;
    private final Function<GroupResource, Supplier<List<Provider>>> providersByResource;

    /**
     * @param providers supplies the current providers for values that belong to no resource
     * @param providersByResource supplies the current providers for the objects of a resource
     */
    EncryptedStore(
            Store store,
            Supplier<List<Provider>> providers,
            Function<GroupResource, Supplier<List<Provider>>> providersByResource) {
        super(store);
        this.providers = providers;
        this.providersByResource = providersByResource;
    }

    @Override
    public Store keeping(GroupResource resource) {
        return new EncryptedStore(store.keeping(resource), providersByResource.apply(resource), providersByResource);
    }

    @Override
    public boolean isOutdated(String key) {
        Provider writer = providers.get().getFirst();
        return store.get(key)
                .map(Entry::value)
                .filter(stored -> !isWrittenBy(writer, stored) || !writer.isCurrent(stored))
                .isPresent();
    }

    @Override
    byte[] encrypt(String key, byte[] value) {
        try {
            return providers.get().getFirst().encrypt(key.getBytes(StandardCharsets.UTF_8), value);
        } catch (GeneralSecurityException e) {
            throw new StoreException("unable to encrypt " + Json.quote(key) + ": " + e.getMessage(), e);
        }
    }

    @Override
    Entry decrypt(Entry entry) {
        if (entry.unreadable() != null) {
            return entry;
        }
        byte[] stored = entry.value();
        String problem = "";
        for (Provider provider : providers.get()) {
            if (isWrittenBy(provider, stored)) {
                try {
                    byte[] value = provider.decrypt(entry.key().getBytes(StandardCharsets.UTF_8), stored);
                    return provider == Identity.PROVIDER
                            ? entry
                            : new Entry(entry.key(), value, entry.createRevision(), entry.modRevision());
                } catch (GeneralSecurityException e) {
                    problem = "the value was modified, or the secret of " + describeProvider(stored) + " has changed ("
                            + e.getMessage() + ")";
                }
            }
        }
        return unreadable(entry, problem.isEmpty() ? noProviderMessage(stored) : problem);
    }

    private static String noProviderMessage(byte[] stored) {
        return startsWith(stored, ENCRYPTED_PREFIX)
                ? "no configured provider can decrypt the value, which was written by " + describeProvider(stored)
                : "the value is not encrypted, and the identity provider is not configured for its resource";
    }

    private static boolean isWrittenBy(Provider provider, byte[] stored) {
        return provider == Identity.PROVIDER
                ? !startsWith(stored, ENCRYPTED_PREFIX)
                : startsWith(stored, provider.prefix());
    }

    /** Returns the provider and key name from a value's prefix. Neither is secret. */
    private static String describeProvider(byte[] stored) {
        int end = 0;
        for (int colons = 0;
                colons < PREFIX_COLON_COUNT && end < stored.length && end < MAX_REPORTED_PREFIX_BYTES;
                end++) {
            colons += stored[end] == ':' ? 1 : 0;
        }
        return new String(stored, 0, end, StandardCharsets.UTF_8);
    }
}
