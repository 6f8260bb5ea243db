package io.davit.development;

import io.davit.operator.runtime.apply.Location;
import io.davit.operator.runtime.boot.TargetProperties;
import io.davit.operator.runtime.boot.TargetSource;
import io.davit.operator.runtime.reconcile.placement.Target;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Replaces each target in the properties with another embedded cluster, in which only its namespace prefix applies. */
final class DevelopmentTargets implements TargetSource, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DevelopmentTargets.class);

    private final Map<Location.InTarget, DevelopmentServer> servers = new LinkedHashMap<>();

    DevelopmentTargets(TargetProperties properties, DevelopmentServer home) {
        properties.targets().forEach((name, target) -> {
            DevelopmentServer server = home.getOrStartTarget(name);
            servers.put(
                    new Location.InTarget(name, properties.installation(), Set.of(), target.namespacePrefix()), server);
            createNamespaces(
                    server,
                    Stream.concat(Stream.of(target.namespacePrefix() + "default"), target.namespaces().stream()));
            LOG.info("The target {} is an embedded cluster with the kubeconfig {}", name, server.kubeconfigFile());
        });
    }

    private static void createNamespaces(DevelopmentServer server, Stream<String> names) {
        try (KubernetesClient client =
                new KubernetesClientBuilder().withConfig(server.clientConfig()).build()) {
            names.forEach(name -> client.resource(new NamespaceBuilder()
                            .withNewMetadata()
                            .withName(name)
                            .endMetadata()
                            .build())
                    .serverSideApply());
        }
    }

    @Override
    public List<Target> targets(Function<Config, KubernetesClient> clients) {
        return servers.entrySet().stream()
                .map(each -> new Target(
                        each.getKey(), () -> clients.apply(each.getValue().clientConfig()), () -> ""))
                .toList();
    }

    @Override
    public void close() {
        servers.values().forEach(DevelopmentServer::applicationEnded);
    }
}
