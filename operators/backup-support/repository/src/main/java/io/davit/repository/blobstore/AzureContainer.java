package io.davit.repository.blobstore;

import java.net.URI;
import java.util.Optional;

/**
 * A container, or a prefix within one, in Azure Blob Storage.
 *
 * @param account the name of the storage account
 * @param prefix the prefix of all blob names, such as {@code clusters/west}; may be empty
 * @param endpoint the URL of the account's Blob service; defaults to that in Azure's public cloud
 * @param caBundle PEM-encoded CA certificates to trust in addition to the JVM's
 */
public record AzureContainer(
        String account,
        String name,
        String prefix,
        Optional<URI> endpoint,
        AzureCredentials credentials,
        Optional<String> caBundle) {

    /** @throws IllegalArgumentException if a name is invalid */
    public AzureContainer {
        // Both become part of the URL.
        if (!account.matches("[a-z0-9]{3,24}")) {
            throw new IllegalArgumentException("a storage account's name has 3 to 24 lowercase letters and digits");
        }
        if (!name.matches("[a-z0-9][-a-z0-9]{1,61}[a-z0-9]")) {
            throw new IllegalArgumentException("a container's name has 3 to 63 lowercase letters, digits and hyphens");
        }
    }

    URI url() {
        return endpoint.orElseGet(() -> URI.create("https://" + account + ".blob.core.windows.net"));
    }

    @Override
    public String toString() {
        return "azure://" + account + "/" + name + (prefix.isEmpty() ? "" : "/" + prefix);
    }
}
