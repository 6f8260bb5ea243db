package io.davit.registry.subresource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.model.error.ApiException;
import io.davit.registry.TestRegistry;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.Body;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Invalid requests are client errors, and change nothing. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class InvalidRequestsTest {

    private static final String POD_SPEC = "{'containers':[{'name':'c','image':'i'}]}";

    private final TestRegistry localRegistry = new TestRegistry();
    private final ResourceTarget podTarget = localRegistry.target("v1/pods", "default", "a");
    private final ResourceTarget controllerTarget = localRegistry.target("v1/replicationcontrollers", "default", "a");

    @BeforeAll
    void createPodAndController() {
        localRegistry.create(podTarget.withName(""), "{'metadata':{'name':'a'},'spec':%s}".formatted(POD_SPEC));
        localRegistry.create(
                controllerTarget.withName(""),
                "{'metadata':{'name':'a'},'spec':{'template':{'metadata':{'labels':{'a':'b'}},'spec':%s}}}"
                        .formatted(POD_SPEC));
    }

    @AfterAll
    void close() {
        localRegistry.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            binding  | 'name':'a'                    | 'target':{'kind':'Pod','name':'n'}            | 422 | target.kind: Unsupported value
            eviction | 'name':'a','namespace':'b'    | 'deleteOptions':{}                            | 400 | does not match the namespace
            eviction | 'name':'a'                    | 'deleteOptions':{'propagationPolicy':'Other'} | 422 | propagationPolicy: Unsupported value
            eviction | 'name':'a'                    | 'deleteOptions':{'dryRun':['Some']}           | 422 | dryRun: Unsupported value
            eviction | 'name':'a'                    | 'deleteOptions':{'ignoreStoreReadErrorWithClusterBreakingPotential':true} | 422 | for pod eviction
            scale    | 'name':'a','namespace':'b'    | 'spec':{'replicas':2}                         | 400 | does not match the namespace
            scale    | 'name':'a','labels':{'!':'a'} | 'spec':{'replicas':2}                         | 422 | metadata.labels: Invalid value
            """)
    void rejectsInvalidBindingEvictionAndScaleBodies(
            String subresource, String metadata, String fields, int code, String message) {
        ResourceTarget owner = subresource.equals("scale") ? controllerTarget : podTarget;
        ResourceTarget target = new ResourceTarget(owner.servedVersion(), "default", "a", subresource);
        Body body = Body.of(TestRegistry.parse("{'metadata':{%s},%s}".formatted(metadata, fields)));
        var before = localRegistry.get(owner);

        assertThatThrownBy(() -> {
                    switch (subresource) {
                        case "binding" ->
                            localRegistry
                                    .registry()
                                    .binding()
                                    .bind(target, podTarget, body, localRegistry.writeOptions(""));
                        case "eviction" ->
                            localRegistry.registry().eviction().evict(target, body, localRegistry.writeOptions(""));
                        default ->
                            localRegistry.registry().scales().replace(target, body, localRegistry.writeOptions(""));
                    }
                })
                .hasMessageContaining(message)
                .isInstanceOfSatisfying(
                        ApiException.class, e -> assertThat(e.code()).isEqualTo(code));
        assertThat(localRegistry.get(owner)).isEqualTo(before);
    }

    @Test
    void rejectsAnAllocationWithAdminAccessInAnUnlabeledNamespace() {
        ResourceTarget claims = localRegistry.target("resource.k8s.io/v1/resourceclaims", "default", "");
        localRegistry.create(
                claims,
                "{'metadata':{'name':'a'},'spec':{'devices':{'requests':[{'name':'a','exactly':{'deviceClassName':'a'}}]}}}");

        assertThatThrownBy(() ->
                        localRegistry.patch(new ResourceTarget(claims.servedVersion(), "default", "a", "status"), """
                        {'status':{'allocation':{'devices':{'results':[{'request':'a','driver':'a','pool':'a','device':'a','adminAccess':true}]}}}}"""))
                .hasMessageContaining("status.allocation.devices.results[0].adminAccess: Forbidden");
    }

    @Test
    void rejectsAnEmptyPreemptionPolicy() {
        assertThatThrownBy(
                        () -> localRegistry.create(
                                podTarget.withName(""),
                                "{'metadata':{'name':'b'},'spec':{'preemptionPolicy':'','containers':[{'name':'c','image':'i'}]}}"))
                .hasMessageContaining("PreemptionPolicy () must not be provided");
    }

    @Test
    void rejectsRootNotKeywordInCrdWithStatusSubresource() {
        assertThatThrownBy(() -> localRegistry.create(
                        localRegistry.target("apiextensions.k8s.io/v1/customresourcedefinitions", "", ""), """
                        {'metadata':{'name':'as.example.com'},'spec':{'group':'example.com','scope':'Cluster','names':{'plural':'as','kind':'A'},
                         'versions':[{'name':'v1','served':true,'storage':true,'subresources':{'status':{}},
                                      'schema':{'openAPIV3Schema':{'type':'object','not':{}}}}]}}"""))
                .hasMessageContaining("fields are allowed at the root of the schema");
    }
}
