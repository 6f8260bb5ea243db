package io.davit.controllers.bootstrap;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.controllers.workloads.ControllerClient;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Signs the kubeconfig in {@code kube-public/cluster-info} with each bootstrap token that allows it, so that a joining
 * node can verify the cluster's CA with its token.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/bootstrap-tokens/#configmap-signing">ConfigMap signing</a>
 */
public final class BootstrapSigner implements Controller {

    private static final Key CLUSTER_INFO_KEY = new Key("kube-public", "cluster-info");
    private static final String SIGNATURE_KEY_PREFIX = "jws-kubeconfig-";
    private static final String HMAC_ALGORITHM = "HmacSHA256";

    @Override
    public String name() {
        return "bootstrap-signer-controller";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<ConfigMap> maps = cluster.watch(
                cluster.cache(ConfigMap.class, "", "metadata.namespace=kube-public,metadata.name=cluster-info"));
        Cache<Secret> secrets =
                cluster.watch(cluster.cache(Secret.class, "", BootstrapToken.FIELD_SELECTOR), any -> CLUSTER_INFO_KEY);
        ControllerClient controllerClient = new ControllerClient(cluster.api());
        return ControllerClient.requeueOnConflict(key -> {
            Instant now = cluster.now();
            List<BootstrapToken> tokens = secrets.all().stream()
                    .map(BootstrapToken::new)
                    .filter(token -> token.canSign(now))
                    .toList();
            maps.get(CLUSTER_INFO_KEY)
                    .filter(map -> map.getData().containsKey("kubeconfig"))
                    .ifPresent(map -> {
                        Map<String, String> data = sign(map.getData(), tokens);
                        if (!data.equals(map.getData())) {
                            controllerClient.replace(
                                    new ConfigMapBuilder(map).withData(data).build());
                        }
                    });
            return new Result(tokens.stream()
                    .flatMap(token -> token.expiration().stream())
                    .min(Comparator.naturalOrder())
                    .map(first -> Duration.between(now, first)));
        });
    }

    private static Map<String, String> sign(Map<String, String> data, List<BootstrapToken> tokens) {
        Map<String, String> signed = new TreeMap<>(data);
        signed.keySet().removeIf(name -> name.startsWith(SIGNATURE_KEY_PREFIX));
        String kubeconfig = data.getOrDefault("kubeconfig", "");
        tokens.forEach(token -> signed.put(SIGNATURE_KEY_PREFIX + token.id(), computeDetachedJws(kubeconfig, token)));
        return signed;
    }

    /** Returns a JWS with detached content (RFC 7515, appendix F). kubeadm compares it as a string, so the header must be exactly this. */
    private static String computeDetachedJws(String content, BootstrapToken token) {
        String header = base64Url(
                "{\"alg\":\"HS256\",\"kid\":\"%s\"}".formatted(token.id()).getBytes(UTF_8));
        try {
            Mac mac = Mac.getInstance(HMAC_ALGORITHM);
            mac.init(new SecretKeySpec(token.secret().getBytes(UTF_8), HMAC_ALGORITHM));
            return header + ".."
                    + base64Url(mac.doFinal((header + "." + base64Url(content.getBytes(UTF_8))).getBytes(UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has " + HMAC_ALGORITHM, e);
        }
    }

    private static String base64Url(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
