package io.davit.registry.subresource;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.meta.Meta;
import io.davit.registry.TestRegistry;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.Body;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** The effects of binding and eviction on a pod. */
class PodSubresourcesTest {

    private final TestRegistry localRegistry = new TestRegistry();

    @BeforeEach
    void createAndBindPod() {
        localRegistry.create(localRegistry.target("v1/nodes", "", ""), """
                {'apiVersion':'v1','kind':'Node','metadata':{'name':'n',
                 'labels':{'topology.kubernetes.io/zone':'z1','kubernetes.io/os':'linux'}}}""");
        localRegistry.create(podTarget(""), """
                {'apiVersion':'v1','kind':'Pod','metadata':{'name':'p','labels':{'a':'old','own':'label'}},
                 'spec':{'containers':[{'name':'c','image':'i'}]}}""");
        ResourceTarget binding = new ResourceTarget(podTarget("p").servedVersion(), "default", "p", "binding");
        localRegistry
                .registry()
                .binding()
                .bind(
                        binding,
                        podTarget("p"),
                        Body.of(TestRegistry.parse("""
                {'apiVersion':'v1','kind':'Binding','metadata':{'name':'p','labels':{'a':'new'},'annotations':{'b':'c'}},
                 'target':{'kind':'Node','name':'n'}}""")),
                        localRegistry.writeOptions("scheduler"));
    }

    @AfterEach
    void close() {
        localRegistry.close();
    }

    @Test
    void bindingCopiesLabelsAnnotationsAndNodeTopologyToPod() {
        Meta meta = Meta.of(livePod());
        assertThat(meta.labels()).isEqualTo(Map.of("a", "new", "own", "label", "topology.kubernetes.io/zone", "z1"));
        assertThat(meta.annotations()).isEqualTo(Map.of("b", "c"));
    }

    @Test
    void evictionSetsDisruptionTargetWithoutABudget() {
        evict();
        assertThat(Meta.of(livePod()).isTerminating()).isTrue();
        assertThat(livePod().path("status").path("conditions")).anySatisfy(condition -> {
            assertThat(condition.path("type").asString()).isEqualTo("DisruptionTarget");
            assertThat(condition.path("reason").asString()).isEqualTo("EvictionByEvictionAPI");
        });
    }

    @Test
    void repeatedEvictionKeepsOneDisruptionTargetCondition() {
        evict();
        evict();

        assertThat(livePod().path("status").path("conditions"))
                .filteredOn(condition -> condition.path("type").asString().equals("DisruptionTarget"))
                .hasSize(1);
    }

    private void evict() {
        ResourceTarget eviction = new ResourceTarget(podTarget("p").servedVersion(), "default", "p", "eviction");
        Body body = Body.of(TestRegistry.parse("{'apiVersion':'policy/v1','kind':'Eviction','metadata':{'name':'p'}}"));
        localRegistry.registry().eviction().evict(eviction, body, localRegistry.writeOptions(""));
    }

    private ObjectNode livePod() {
        return Objects.requireNonNull(localRegistry.get(podTarget("p")));
    }

    private ResourceTarget podTarget(String name) {
        return localRegistry.target("v1/pods", "default", name);
    }
}
