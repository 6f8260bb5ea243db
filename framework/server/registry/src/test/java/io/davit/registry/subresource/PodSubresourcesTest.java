package io.davit.registry.subresource;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.meta.Meta;
import io.davit.registry.LocalRegistry;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.Body;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** What binding and eviction leave behind on a pod. */
class PodSubresourcesTest {

    private final LocalRegistry localRegistry = new LocalRegistry();

    @BeforeEach
    void bind() {
        localRegistry.create(localRegistry.target("v1/nodes", "", ""), """
                {'apiVersion':'v1','kind':'Node','metadata':{'name':'n',
                 'labels':{'topology.kubernetes.io/zone':'z1','kubernetes.io/os':'linux'}}}""");
        localRegistry.create(pod(""), """
                {'apiVersion':'v1','kind':'Pod','metadata':{'name':'p','labels':{'a':'old','own':'label'}},
                 'spec':{'containers':[{'name':'c','image':'i'}]}}""");
        ResourceTarget binding = new ResourceTarget(pod("p").servedVersion(), "default", "p", "binding");
        localRegistry
                .registry()
                .binding()
                .bind(binding, pod("p"), Body.of(LocalRegistry.parse("""
                {'apiVersion':'v1','kind':'Binding','metadata':{'name':'p','labels':{'a':'new'},'annotations':{'b':'c'}},
                 'target':{'kind':'Node','name':'n'}}""")), localRegistry.options("scheduler"));
    }

    @AfterEach
    void close() {
        localRegistry.close();
    }

    @Test
    void aBindingCopiesLabelsAnnotationsAndNodeTopology() {
        Meta meta = Meta.of(livePod());
        assertThat(meta.labels()).isEqualTo(Map.of("a", "new", "own", "label", "topology.kubernetes.io/zone", "z1"));
        assertThat(meta.annotations()).isEqualTo(Map.of("b", "c"));
    }

    @Test
    void evictionSetsDisruptionTargetWithoutABudget() {
        ResourceTarget eviction = new ResourceTarget(pod("p").servedVersion(), "default", "p", "eviction");
        localRegistry
                .registry()
                .eviction()
                .evict(eviction, Body.of(LocalRegistry.parse("""
                {'apiVersion':'policy/v1','kind':'Eviction','metadata':{'name':'p'}}""")), localRegistry.options(""));
        assertThat(Meta.of(livePod()).isTerminating()).isTrue();
        assertThat(livePod().path("status").path("conditions")).anySatisfy(condition -> {
            assertThat(condition.path("type").asString()).isEqualTo("DisruptionTarget");
            assertThat(condition.path("reason").asString()).isEqualTo("EvictionByEvictionAPI");
        });
    }

    private ObjectNode livePod() {
        return Objects.requireNonNull(localRegistry.get(pod("p")));
    }

    private ResourceTarget pod(String name) {
        return localRegistry.target("v1/pods", "default", name);
    }
}
