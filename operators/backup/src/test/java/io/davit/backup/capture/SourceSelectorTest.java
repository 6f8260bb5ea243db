package io.davit.backup.capture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.crds.backup.Backup.Source;
import io.davit.crds.backup.BackupRun.MissingResource;
import io.davit.operator.client.ApiResource;
import io.davit.operator.client.ApiResources;
import io.fabric8.kubernetes.api.model.LabelSelector;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SourceSelectorTest {

    private static final List<ApiResource> SERVED_RESOURCES = List.of(
            resource("", "namespaces", false),
            resource("", "secrets", true),
            resource("", "events", true),
            resource("", "nodes", false),
            resource("apps", "deployments", true),
            resource("discovery.k8s.io", "endpointslices", true),
            resource("apiextensions.k8s.io", "customresourcedefinitions", false),
            new ApiResource("metrics.k8s.io", "v1beta1", "pods", "PodMetrics", true, Set.of("list", "get")));

    private static ApiResource resource(String group, String plural, boolean namespaced) {
        return new ApiResource(group, "v1", plural, "Any", namespaced, Set.of("list", "get", "create"));
    }

    private static Source source(
            @Nullable List<String> namespaces,
            boolean cluster,
            @Nullable List<String> includedResources,
            @Nullable List<String> excludedResources) {
        return new Source(namespaces, cluster, null, includedResources, excludedResources, null, null);
    }

    private static List<String> listUrls(Source source) {
        return SourceSelector.toListRequests(source, NamespaceScope.of(source, "home", Stream::empty), SERVED_RESOURCES)
                .stream()
                .map(part -> part.url("limit=1"))
                .toList();
    }

    @Test
    void selectsANamespaceAndItsContents() {
        assertThat(listUrls(source(List.of("shop"), false, null, null)))
                .containsExactly(
                        "/api/v1/namespaces?fieldSelector=metadata.name%3Dshop&limit=1",
                        "/api/v1/namespaces/shop/secrets?limit=1",
                        "/apis/apps/v1/namespaces/shop/deployments?limit=1",
                        "/apis/discovery.k8s.io/v1/namespaces/shop/endpointslices?labelSelector="
                                + "endpointslice.kubernetes.io%2Fmanaged-by+notin+%28endpointslice-controller.k8s.io"
                                + "%2Cendpointslicemirroring-controller.k8s.io%29&limit=1");
    }

    @Test
    void defaultsToTheBackupsNamespace() {
        assertThat(listUrls(source(null, false, List.of("secrets"), null)))
                .containsExactly(
                        "/api/v1/namespaces?fieldSelector=metadata.name%3Dhome&limit=1",
                        "/api/v1/namespaces/home/secrets?limit=1");
    }

    @Test
    void appliesDefaultExclusionsToClusterBackup() {
        assertThat(listUrls(source(null, true, null, List.of("*.discovery.k8s.io"))))
                .containsExactly(
                        "/api/v1/namespaces?limit=1",
                        "/api/v1/secrets?limit=1",
                        "/apis/apps/v1/deployments?limit=1",
                        "/apis/apiextensions.k8s.io/v1/customresourcedefinitions?limit=1");
    }

    @Test
    void explicitResourceOverridesDefaultExclusions() {
        assertThat(listUrls(source(null, true, List.of("events", "nodes"), null)))
                .containsExactly("/api/v1/events?limit=1", "/api/v1/nodes?limit=1");
    }

    @Test
    void passesLabelSelectorsToTheServer() {
        Source source = new Source(
                List.of("shop"),
                false,
                new LabelSelector(List.of(), Map.of("app", "web")),
                List.of("secrets"),
                null,
                null,
                null);

        assertThat(listUrls(source)).contains("/api/v1/namespaces/shop/secrets?labelSelector=app%3Dweb&limit=1");
    }

    @Test
    void failsIfSelectorsMatchNothing() {
        Source selecting = new Source(
                List.of("shop"), false, new LabelSelector(List.of(), Map.of("app", "web")), null, null, null, null);
        Set<String> onlyNamespaceObjects = Set.of("namespaces");

        assertThatThrownBy(() -> ObjectCapture.rejectEmptyBackup(List.of(selecting), onlyNamespaceObjects))
                .hasMessageContaining("sources match no object");
        assertThatThrownBy(() ->
                        ObjectCapture.rejectEmptyBackup(List.of(source(null, false, null, onlyNamespaces())), Set.of()))
                .hasMessageContaining("sources match no object");
        ObjectCapture.rejectEmptyBackup(List.of(selecting), Set.of("namespaces", "secrets"));
        ObjectCapture.rejectEmptyBackup(List.of(source(List.of("shop"), false, null, null)), onlyNamespaceObjects);
    }

    private static List<String> onlyNamespaces() {
        return List.of("namespaces");
    }

    @Test
    void reportsUnavailableAggregatedApiGroup() {
        ApiResources discovery = new ApiResources(
                SERVED_RESOURCES,
                Map.of("boats.example.com/v1", "stale", "apps/v1beta1", "stale", "custom.metrics.k8s.io/v1", "stale"));

        Source named = source(null, true, List.of("sails.boats.example.com"), null);
        SourceSelector.rejectUnknownResources(named, discovery);
        for (Source source : List.of(named, source(null, true, null, null))) {
            assertThat(SourceSelector.unavailableGroups(source, discovery))
                    .containsExactly(new MissingResource(
                            "*.boats.example.com", "boats.example.com/v1 cannot be discovered: check its APIService"));
        }
        assertThat(SourceSelector.unavailableGroups(
                        source(null, true, null, List.of("*.boats.example.com")), discovery))
                .isEmpty();
        assertThat(SourceSelector.unavailableGroups(source(null, true, List.of("secrets"), null), discovery))
                .isEmpty();
    }

    @Test
    void failsForAMisspelledResource() {
        assertThatThrownBy(() -> SourceSelector.rejectUnknownResources(
                        source(null, true, List.of("deployments"), null), new ApiResources(SERVED_RESOURCES, Map.of())))
                .hasMessageContaining("the cluster has no resource deployments")
                .hasMessageContaining("deployments.apps");
    }
}
