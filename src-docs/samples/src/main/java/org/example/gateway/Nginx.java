package org.example.gateway;

import static io.davit.operator.Resources.name;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;

import io.davit.operator.Resources;
import io.davit.operator.Template;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.List;
import java.util.Map;
import org.springframework.util.DigestUtils;

/** The configuration and the objects of a proxy, which are the same in both implementations. */
final class Nginx {
    private Nginx() {}

    /** Leaves out a route whose filter is missing, because that filter may protect the Service. */
    static String config(List<Route> routes, List<Filter> filters) {
        Map<String, Filter> filtersByName =
                filters.stream().collect(toMap(Resources::name, it -> it, (one, same) -> one));
        String locations = routes.stream()
                .sorted(comparing(Resources::name))
                .filter(route -> filtersByName.keySet().containsAll(route.getSpec().filters()))
                .map(route -> location(route.getSpec(), filtersByName))
                .collect(joining());
        return "server {\n  listen 8080;\n" + locations + "}\n";
    }

    private static String location(Route.Spec route, Map<String, Filter> filtersByName) {
        String headers = route.filters().stream()
                .map(name -> filtersByName.get(name).getSpec())
                .map(filter -> "proxy_set_header %s %s; ".formatted(filter.header(), filter.value()))
                .collect(joining());
        return "  location %s { %sproxy_pass http://%s; }\n".formatted(route.path(), headers, route.service());
    }

    static ConfigMap configMap(Proxy proxy, String config) {
        return new ConfigMapBuilder()
                .withNewMetadata().withName(name(proxy)).endMetadata()
                .addToData("default.conf", config)
                .build();
    }

    static Deployment deployment(Proxy proxy, ConfigMap settings) {
        String checksum = DigestUtils.md5DigestAsHex(settings.getData().get("default.conf").getBytes(UTF_8));
        return Template.of("""
                metadata: {name: "${name}"}
                spec:
                  selector: {matchLabels: {gateway.example.com/proxy: "${name}"}}
                  template:
                    metadata:
                      labels: {gateway.example.com/proxy: "${name}"}
                      annotations: {gateway.example.com/checksum: "${checksum}"}
                    spec:
                      containers:
                      - name: nginx
                        image: ${image}
                        volumeMounts: [{name: settings, mountPath: /etc/nginx/conf.d}]
                      volumes: [{name: settings, configMap: {name: "${name}"}}]
                """)
                .with("name", name(proxy))
                .with("checksum", checksum)
                .with("image", proxy.getSpec().image())
                .as(Deployment.class);
    }
}
