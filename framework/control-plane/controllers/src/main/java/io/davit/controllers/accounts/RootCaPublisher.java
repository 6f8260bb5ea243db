package io.davit.controllers.accounts;

import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.Config;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/** Publishes the API server's CA certificate in each active namespace, as the ConfigMap {@code kube-root-ca.crt}. */
public final class RootCaPublisher implements Controller {

    private static final String CONFIG_MAP_NAME = "kube-root-ca.crt";
    private static final String DESCRIPTION_ANNOTATION = "kubernetes.io/description";
    private static final String DESCRIPTION_TEXT =
            "Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the"
                    + " internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of"
                    + " Kubernetes clusters.";

    @Override
    public String name() {
        return "root-ca-certificate-publisher-controller";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<Namespace> namespaces = cluster.watch(Namespace.class);
        Cache<ConfigMap> configMaps = cluster.watch(
                cluster.cache(ConfigMap.class, "", "metadata.name=" + CONFIG_MAP_NAME),
                ActiveNamespaces::namespaceKeyOf);
        Optional<String> rootCa = readRootCa(cluster.client().getConfiguration());
        if (rootCa.isPresent()) {
            ActiveNamespaces.addStartupChecks(cluster, configMaps, "ConfigMap", CONFIG_MAP_NAME);
        }
        return namespace -> {
            if (rootCa.isPresent() && ActiveNamespaces.isActive(namespaces, namespace)) {
                publishConfigMap(
                        cluster,
                        namespace.name(),
                        rootCa.get(),
                        configMaps.get(new Key(namespace.name(), CONFIG_MAP_NAME)));
            }
            return Result.done();
        };
    }

    private static void publishConfigMap(
            Cluster cluster, String namespace, String rootCa, Optional<ConfigMap> existing) {
        if (existing.isEmpty()) {
            ActiveNamespaces.createIfAbsent(
                    cluster,
                    new ConfigMapBuilder()
                            .withNewMetadata()
                            .withNamespace(namespace)
                            .withName(CONFIG_MAP_NAME)
                            .addToAnnotations(DESCRIPTION_ANNOTATION, DESCRIPTION_TEXT)
                            .endMetadata()
                            .withData(Map.of("ca.crt", rootCa))
                            .build());
        } else if (!isUpToDate(existing.get(), rootCa)) {
            cluster.client()
                    .resource(new ConfigMapBuilder(existing.get())
                            .editMetadata()
                            .addToAnnotations(DESCRIPTION_ANNOTATION, DESCRIPTION_TEXT)
                            .endMetadata()
                            .withData(Map.of("ca.crt", rootCa))
                            .withBinaryData(null)
                            .build())
                    .update();
        }
    }

    /** Returns the CA that this controller's client trusts; empty if it skips TLS verification. */
    static Optional<String> readRootCa(Config config) {
        if (config.getCaCertData() != null) {
            return Optional.of(new String(Base64.getDecoder().decode(config.getCaCertData()), StandardCharsets.UTF_8));
        }
        if (config.getCaCertFile() == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(Files.readString(Path.of(config.getCaCertFile())));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the certificate authority", e);
        }
    }

    private static boolean isUpToDate(ConfigMap map, String rootCa) {
        Map<String, String> annotations = map.getMetadata().getAnnotations();
        return Map.of("ca.crt", rootCa).equals(map.getData())
                && annotations != null
                && DESCRIPTION_TEXT.equals(annotations.get(DESCRIPTION_ANNOTATION));
    }
}
