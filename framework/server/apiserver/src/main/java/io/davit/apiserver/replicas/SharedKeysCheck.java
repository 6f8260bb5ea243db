package io.davit.apiserver.replicas;

import io.davit.apiserver.published.ClusterAuthenticationTrust;
import io.davit.model.GroupVersionResource;
import io.davit.pki.Keyring;
import io.davit.pki.Pem;
import io.davit.registry.Registry;
import io.davit.registry.watchcache.CachedObject;
import io.davit.storage.StoreException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * Verifies that this server has the same CAs and service account keys as the other servers on the store. Otherwise only
 * some servers would authenticate a client. The others' keys are read from their Leases and from what {@link
 * ClusterAuthenticationTrust} published.
 *
 * <p>As with kubeadm, the keys are files, because anyone who can read the store or a snapshot could otherwise read
 * them.
 */
public final class SharedKeysCheck {

    private static final GroupVersionResource CONFIG_MAPS_RESOURCE = new GroupVersionResource("", "v1", "configmaps");

    private SharedKeysCheck() {}

    /**
     * @throws StoreException if other running servers use different keys
     */
    public static void verify(Registry registry, Keyring keyring, Instant now) {
        CachedObject map =
                registry.catalog().get(CONFIG_MAPS_RESOURCE, "kube-system", ClusterAuthenticationTrust.CONFIG_MAP_NAME);
        List<String> accountKeys = ServerLease.listSigningKeyIds(registry, now);
        if (map == null || accountKeys.isEmpty()) {
            return;
        }
        JsonNode publishedData = map.tree().path("data");
        if (!hasSamePublicKey(
                        keyring.authority(),
                        publishedData
                                .path(ClusterAuthenticationTrust.CLIENT_CA_KEY)
                                .asString(""))
                || !hasSamePublicKey(
                        keyring.frontProxy().authority(),
                        publishedData
                                .path(ClusterAuthenticationTrust.REQUEST_HEADER_CA_KEY)
                                .asString(""))
                || !accountKeys.stream().allMatch(keyring.accountKeys()::trusts)) {
            throw new StoreException(
                    "the other servers on this store use a different CA or different service account keys. Copy ca.*, front-proxy-ca.* and"
                            + " sa.* from the pki directory of one of them, and delete the other files in this server's pki directory");
        }
    }

    /** Compares public keys, because a renewed certificate keeps its key. */
    private static boolean hasSamePublicKey(X509Certificate localCa, String publishedPem) {
        try {
            List<X509Certificate> published = Pem.certificates(publishedPem.getBytes(StandardCharsets.US_ASCII));
            return published.stream().anyMatch(each -> each.getPublicKey().equals(localCa.getPublicKey()));
        } catch (GeneralSecurityException unreadable) {
            return true; // it will be overwritten
        }
    }
}
