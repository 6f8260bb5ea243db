package io.davit.app.network;

import io.davit.model.GroupResource;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.model.name.Cidr;
import io.davit.storage.Entry;
import io.davit.storage.Store;
import io.davit.storage.StoreException;
import io.davit.storage.encryption.Encryption;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * What a store records about its cluster's address ranges. It is read before the server starts, so that a rejected
 * range is never stored.
 *
 * @param serviceCidr the range of the default ServiceCIDR
 * @param previousRanges the ranges of the last start with real nodes; earlier releases did not record them
 * @param hasRealNodes whether the cluster has been set up for real nodes
 */
public record StoredCidrs(Optional<Cidr> serviceCidr, Optional<ClusterCidrs> previousRanges, boolean hasRealNodes) {

    public static final StoredCidrs NONE = new StoredCidrs(Optional.empty(), Optional.empty(), false);

    /** @param encryptionConfig null if the store is not encrypted */
    public static StoredCidrs read(Store store, @Nullable Path encryptionConfig) {
        if (encryptionConfig == null) {
            return read(store);
        }
        try (Encryption encryption = Encryption.of(encryptionConfig)) {
            return read(encryption.over(store));
        }
    }

    private static StoredCidrs read(Store store) {
        Optional<JsonNode> config = readObject(store, "", "configmaps", "kube-system/kubeadm-config");
        return new StoredCidrs(
                readObject(store, "networking.k8s.io", "servicecidrs", "kubernetes")
                        .map(range -> Cidr.lenient(range.at("/spec/cidrs/0").asString("")))
                        .filter(Cidr::isV4),
                config.flatMap(ClusterCidrs::fromKubeadmConfig),
                config.isPresent()
                        || readObject(store, "rbac.authorization.k8s.io", "clusterroles", "davit:node-network")
                                .isPresent());
    }

    private static Optional<JsonNode> readObject(Store store, String group, String resource, String name) {
        Optional<Entry> stored =
                store.keeping(new GroupResource(group, resource)).get("/registry/" + resource + "/" + name);
        try {
            return stored.map(entry -> Json.parse(entry.value()));
        } catch (ApiException | StoreException unreadable) {
            return Optional.empty(); // left to the server to report
        }
    }
}
