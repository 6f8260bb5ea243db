package org.example.reloader;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.RbacRule;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.nio.charset.StandardCharsets;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;
import org.springframework.util.DigestUtils;

/** Restarts the pods of labeled Deployments when a ConfigMap that they mount changes. */
@Component
@RbacRule(apiGroups = "apps", resources = "deployments", verbs = {"list", "watch", "patch"})
@RbacRule(resources = "configmaps", verbs = {"list", "watch"})
@RbacRule(resources = "events", verbs = {"create", "patch"})
class Reloader implements Controller {

    static final String CHECKSUM = "example.com/config-checksum";

    @Override
    public String name() {
        return "reloader";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<Deployment> deployments = cluster.watch(cluster.cache(Deployment.class, "example.com/reload=true", ""));
        deployments.addIndex("configMap", deployment -> mounted(deployment).map(Key::toString).toList());
        Cache<ConfigMap> configMaps = cluster.watchAll(ConfigMap.class, configMap -> {
            var mounting = deployments.find("configMap", Key.of(configMap).toString());
            return mounting.stream().map(Key::of).toList();
        });

        return key -> {
            deployments.get(key).ifPresent(deployment -> {
                String checksum = checksum(mounted(deployment).flatMap(each -> configMaps.get(each).stream()));
                var annotations = deployment.getSpec().getTemplate().getMetadata().getAnnotations();
                if (!checksum.equals(annotations.get(CHECKSUM))) {
                    deployments.write(key, () ->
                            cluster.api().merge(Deployment.class, deployment.getMetadata(), patch(checksum), name()));
                    cluster.events().normal(deployment, "Reloaded", "Rolling out the current ConfigMaps");
                }
            });
            return Result.done();
        };
    }

    private static Stream<Key> mounted(Deployment deployment) {
        return deployment.getSpec().getTemplate().getSpec().getVolumes().stream()
                .filter(volume -> volume.getConfigMap() != null)
                .map(volume -> new Key(deployment.getMetadata().getNamespace(), volume.getConfigMap().getName()));
    }

    private static String checksum(Stream<ConfigMap> configMaps) {
        String content = configMaps.flatMap(each -> Stream.of(each.getData(), each.getBinaryData()))
                .map(TreeMap::new)
                .toList()
                .toString();
        return DigestUtils.md5DigestAsHex(content.getBytes(StandardCharsets.UTF_8));
    }

    private static ObjectNode patch(String checksum) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.withObject("/spec/template/metadata/annotations").put(CHECKSUM, checksum);
        return patch;
    }
}
