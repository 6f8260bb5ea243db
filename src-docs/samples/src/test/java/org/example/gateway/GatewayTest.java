package org.example.gateway;

import static io.davit.operator.Resources.name;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the same tests for the reconcilers and for the annotated operators. A label selects the implementation. */
@OperatorTest
@Tag("slow")
@Tag("simulated-nodes")
class GatewayTest {
    enum Implementation { RECONCILERS, ANNOTATIONS }

    TestCluster cluster;
    Implementation implementation;

    @BeforeEach void connect(TestCluster testCluster) {
        cluster = testCluster;
    }

    @AfterEach void deleteResources() {
        for (Class<? extends HasMetadata> kind :
                List.of(Proxy.class, Route.class, Filter.class, Deployment.class, ConfigMap.class, Pod.class)) {
            cluster.list(kind).stream().filter(it -> !name(it).equals("kube-root-ca.crt")).forEach(it -> {
                cluster.delete(it);
                cluster.awaitDeleted(it);
            });
        }
    }

    @ParameterizedTest @EnumSource
    void routeReportsItsReferencesAsTheyComeAndGo(Implementation used) {
        implementation = used;
        route("shop", "edge", "tenant", "trace");
        awaitRoute("shop", "Accepted=False NoMatchingParent: The proxy does not exist",
                "ResolvedRefs=False FilterNotFound: Not found: tenant, trace");

        proxy("edge");
        Filter tenant = filter("tenant");
        filter("trace");
        awaitRoute("shop", "Accepted=True Accepted: The route is attached to its proxy",
                "ResolvedRefs=True ResolvedRefs: All filters exist");

        cluster.delete(tenant);
        awaitRoute("shop", "Accepted=True Accepted: The route is attached to its proxy",
                "ResolvedRefs=False FilterNotFound: Not found: tenant");
    }

    @ParameterizedTest @EnumSource
    void proxyServesTheRoutesWhoseFiltersExist(Implementation used) {
        implementation = used;
        proxy("edge");
        filter("tenant");
        route("shop", "edge", "tenant");
        route("admin", "edge", "tenant", "login");

        awaitProxy("edge", 2);

        awaitConfig("edge", """
                server {
                  listen 8080;
                  location /shop { proxy_set_header X-tenant yes; proxy_pass http://shop; }
                }
                """);
    }

    @ParameterizedTest @EnumSource
    void routeMovesToAnotherProxy(Implementation used) {
        implementation = used;
        proxy("old");
        proxy("new");
        route("shop", "old");
        awaitProxy("old", 1);

        route("shop", "new");

        awaitProxy("old", 0);
        awaitProxy("new", 1);
        awaitConfig("old", "server {\n  listen 8080;\n}\n");
    }

    @Test void conditionNamesThePodThatCannotStart() {
        implementation = Implementation.ANNOTATIONS;
        proxy("edge", "registry.invalid/nginx");

        cluster.await(Proxy.class, "edge", it -> describe(it.getStatus().conditions(), it).toString()
                .matches(".*Programmed=False Invalid: .*ImagePullBackOff.*"));
    }

    @Test void takeoverAndMoveBackRestartNoPodAndChangeNoStatus(KubernetesClient client) {
        moveTo(Implementation.RECONCILERS);
        filter("tenant");
        awaitProxy("edge", 1);
        cluster.await(ConfigMap.class, "edge", it -> it.getData().get("default.conf").contains("/shop"));
        cluster.awaitReady(cluster.get(Deployment.class, "edge"));
        cluster.awaitIdle();
        Proxy.Status proxyStatus = awaitProxy("edge", 1).getStatus();
        Route.Status routeStatus = cluster.get(Route.class, "shop").getStatus();
        Object storedStatus = storedStatus(client);
        String pod = servingPod(cluster.list(Pod.class));
        cluster.addInvariant("the pod and the statuses stay as they are", snapshot ->
                snapshot.list(Proxy.class).stream().noneMatch(it -> it.getMetadata().getGeneration() == 1)
                        || (servingPod(snapshot.list(Pod.class)).equals(pod)
                                && snapshot.list(Proxy.class).getFirst().getStatus().equals(proxyStatus)
                                && snapshot.list(Route.class).getFirst().getStatus().equals(routeStatus)));

        moveTo(Implementation.ANNOTATIONS);
        cluster.await(Deployment.class, "edge",
                it -> it.getMetadata().getLabels().containsKey("proxies.gateway.example.com/part"));
        cluster.awaitIdle();
        assertThat(storedStatus(client)).isEqualTo(storedStatus);
        moveTo(Implementation.RECONCILERS);
        cluster.awaitIdle();
        assertThat(storedStatus(client)).isEqualTo(storedStatus);

        // The reconcilers are in charge again.
        proxy("edge", "nginx:1.30");
        cluster.await(Deployment.class, "edge", it -> it.getSpec().getTemplate().toString().contains("nginx:1.30"));
    }

    void moveTo(Implementation next) {
        implementation = next;
        proxy("edge");
        route("shop", "edge", "tenant");
    }

    Object storedStatus(KubernetesClient client) {
        return client.genericKubernetesResources("gateway.example.com/v1", "Proxy")
                .inNamespace(cluster.namespace()).withName("edge").get().get("status");
    }

    static String servingPod(List<Pod> pods) {
        return pods.stream().filter(it -> !it.isMarkedForDeletion())
                .map(it -> it.getMetadata().getUid())
                .collect(joining(","));
    }

    void proxy(String name) {
        proxy(name, "nginx:1.29");
    }

    void proxy(String name, String image) {
        apply(new Proxy(), name, new Proxy.Spec(image));
    }

    void route(String name, String proxy, String... filters) {
        apply(new Route(), name, new Route.Spec(proxy, "/" + name, name, List.of(filters)));
    }

    Filter filter(String name) {
        return apply(new Filter(), name, new Filter.Spec("X-" + name, "yes"));
    }

    <S, T extends CustomResource<S, ?>> T apply(T resource, String name, S spec) {
        resource.getMetadata().setName(name);
        resource.getMetadata()
                .setLabels(implementation == Implementation.RECONCILERS ? Map.of("former", "") : Map.of());
        resource.setSpec(spec);
        return cluster.apply(resource);
    }

    void awaitRoute(String name, String... conditions) {
        cluster.await(Route.class, name, it -> describe(it.getStatus().conditions(), it).equals(List.of(conditions)));
    }

    Proxy awaitProxy(String name, int routes) {
        List<String> programmed = List.of("Programmed=True Programmed: The proxy has the current configuration");
        return cluster.await(Proxy.class, name, it ->
                it.getStatus().attachedRoutes() == routes
                        && describe(it.getStatus().conditions(), it).equals(programmed));
    }

    void awaitConfig(String proxy, String config) {
        cluster.await(ConfigMap.class, proxy, it -> it.getData().get("default.conf").equals(config));
    }

    static List<String> describe(List<GatewayCondition> conditions, HasMetadata resource) {
        return conditions.stream()
                .filter(it -> it.observedGeneration().equals(resource.getMetadata().getGeneration()))
                .filter(it -> it.lastTransitionTime() != null)
                .map(it -> "%s=%s %s: %s".formatted(it.type(), it.status(), it.reason(), it.message()))
                .toList();
    }
}
