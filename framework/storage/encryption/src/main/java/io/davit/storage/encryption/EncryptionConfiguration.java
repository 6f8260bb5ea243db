package io.davit.storage.encryption;

import io.davit.model.GroupResource;
import io.davit.storage.encryption.provider.Identity;
import io.davit.storage.encryption.provider.Provider;
import java.util.List;
import java.util.Map;

/**
 * The encryption providers of each resource.
 *
 * @param providersByResource the providers by resource; {@code *} matches every resource of a group, or every group
 */
record EncryptionConfiguration(Map<GroupResource, List<Provider>> providersByResource) {

    static final String WILDCARD = "*";
    static final GroupResource ALL_RESOURCES = new GroupResource(WILDCARD, WILDCARD);
    static final List<Provider> IDENTITY_ONLY = List.of(Identity.PROVIDER);

    /**
     * Returns the providers of a resource: the first one encrypts, and all can decrypt. Resources that are not
     * configured are not encrypted.
     */
    List<Provider> providersFor(GroupResource resource) {
        List<Provider> exact = providersByResource.get(resource);
        List<Provider> ofGroup =
                exact == null ? providersByResource.get(new GroupResource(resource.group(), WILDCARD)) : exact;
        return ofGroup == null ? providersByResource.getOrDefault(ALL_RESOURCES, IDENTITY_ONLY) : ofGroup;
    }

    void close() {
        providersByResource.values().stream().flatMap(List::stream).distinct().forEach(Provider::close);
    }
}
