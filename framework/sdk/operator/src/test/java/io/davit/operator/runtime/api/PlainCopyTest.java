package io.davit.operator.runtime.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.util.ReflectionUtils;

class PlainCopyTest {

    private static final String DEPLOYMENT = """
            {"apiVersion": "apps/v1", "kind": "Deployment", "unknown": {"a": [{"b": 1.5}]},
             "metadata": {"name": "a", "labels": {"a": "b"}, "annotations": {"c": "d"}, "finalizers": ["e"],
               "ownerReferences": [{"name": "f"}]},
             "spec": {"strategy": {"rollingUpdate": {"maxSurge": "25%", "maxUnavailable": 1}},
               "template": {"metadata": {"labels": {"a": "b"}}, "spec": {"containers": [
                 {"name": "main", "args": ["x"], "resources": {"limits": {"cpu": "100m"}}}]}}},
             "status": {"replicas": 3, "conditions": [{"type": "Available"}]}}""";

    record Spec(List<String> hosts, Map<String, List<Integer>> ports) {}

    record Holder(Object value) {}

    @Group("example.com")
    @Version("v1")
    static class Site extends CustomResource<Spec, Void> {
        private static final long serialVersionUID = 1;
    }

    @Group("example.com")
    @Version("v1")
    static final class SiteWithData extends Site {
        private static final long serialVersionUID = 1;

        public String data = "";
    }

    private static <T extends HasMetadata> T decode(String json, Class<T> type) throws IOException {
        T object = new KubernetesJson().mapper().readValue(json, type);
        ObservedMeta.of(object).recordAppliedDigest(7);
        return object;
    }

    @Test
    void keepsTheClassOfANestedEnumSet() {
        List<EnumSet<DayOfWeek>> original = List.of(EnumSet.of(DayOfWeek.MONDAY));

        EnumSet<DayOfWeek> copy = PlainCopy.of(original).orElseThrow().getFirst();

        assertThat(copy).isEqualTo(original.getFirst()).isNotSameAs(original.getFirst());
    }

    @ParameterizedTest
    @ValueSource(classes = {Deployment.class, GenericKubernetesResource.class})
    void sharesNothingMutableWithModelObject(Class<? extends HasMetadata> type) throws IOException {
        HasMetadata original = decode(DEPLOYMENT, type);

        HasMetadata copy = PlainCopy.of(original).orElseThrow();

        assertThat(copy).isEqualTo(original);
        assertThat(((ObservedMeta) copy.getMetadata()).appliedDigest()).isEqualTo(7);
        assertThat(mutablePartsOf(copy).stream().filter(mutablePartsOf(original)::contains))
                .isEmpty();
    }

    @Test
    void copiesRecordsOfCustomResource() throws IOException {
        Site original = decode("""
                {"metadata": {"name": "a"}, "spec": {"hosts": ["a"], "ports": {"a": [80]}},
                 "status": {"observedGeneration": 2}}""", Site.class);

        Site copy = PlainCopy.of(original).orElseThrow();

        assertThat(DeepCopy.isUnmodified(copy, original)).isTrue();
        assertThat(((ObservedMeta) copy.getMetadata()).observedGeneration()).isEqualTo(2);
        assertThat(mutablePartsOf(copy.getSpec()).stream().filter(mutablePartsOf(original.getSpec())::contains))
                .isEmpty();
    }

    @Test
    void declinesWhatItCannotCopyCompletely() {
        List<Object> cycle = new ArrayList<>();
        cycle.add(new Holder(cycle));

        assertThat(List.of(new SiteWithData(), new StringBuilder(), new byte[1], new TreeMap<>(), cycle))
                .allSatisfy(value ->
                        assertThat(PlainCopy.of(new Holder(value)).isPresent()).isFalse());
    }

    private static Set<Object> mutablePartsOf(Object root) {
        Set<Object> parts = Collections.newSetFromMap(new IdentityHashMap<>());
        collect(root, parts);
        return parts;
    }

    private static void collect(@Nullable Object value, Set<Object> parts) {
        if (value == null || value instanceof String || value instanceof Number || !parts.add(value)) {
            return;
        }
        switch (value) {
            case Collection<?> items -> items.forEach(each -> collect(each, parts));
            case Map<?, ?> entries -> entries.values().forEach(each -> collect(each, parts));
            default ->
                ReflectionUtils.doWithFields(
                        value.getClass(),
                        field -> {
                            field.setAccessible(true);
                            collect(field.get(value), parts);
                        },
                        field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0);
        }
    }
}
