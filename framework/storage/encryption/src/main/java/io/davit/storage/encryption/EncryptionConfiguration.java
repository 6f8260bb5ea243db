package io.davit.storage.encryption;

import io.davit.model.GroupResource;
import io.davit.storage.encryption.provider.Identity;
import io.davit.storage.encryption.provider.Provider;
import java.util.List;
import java.util.Map;

/**
 * The encryption providers of each resource.
 *
 * @param providers the providers by resource; {@code *} matches every resource of a group, or every group
 */
record EncryptionConfiguration(Map<GroupResource, List<Provider>> providers) {

    static final String ANY = "*";
    static final GroupResource EVERYTHING = new GroupResource(ANY, ANY);
    static final List<Provider> PLAIN = List.of(Identity.PROVIDER);

    /**
     * Returns the providers of a resource: the first one encrypts, and all can decrypt. Resources that are not
     * configured are not encrypted.
     */
    List<Provider> of(GroupResource resource) {
        List<Provider> own = providers.get(resource);
        List<Provider> ofGroup = own == null ? providers.get(new GroupResource(resource.group(), ANY)) : own;
        return ofGroup == null ? providers.getOrDefault(EVERYTHING, PLAIN) : ofGroup;
    }

    void close() {
        providers.values().stream().flatMap(List::stream).distinct().forEach(Provider::close);
    }
}
