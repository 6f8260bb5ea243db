package io.davit.operator.runtime.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Probe;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LazyModelDeserializerTest {

    private static final String POD_JSON = """
            {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "a"}, "spec": {"securityContext": null, "containers": [
              {"name": "a", "resources": {"limits": {"cpu": "500m"}}, "livenessProbe": {"httpGet": {"port": 80}}}]}}
            """;

    private final ObjectMapper mapper = new KubernetesJson().mapper();

    @Test
    void readsTheSameObjectAsJacksonsDefaults() throws JsonProcessingException {
        assertThat(mapper.readValue(POD_JSON, Pod.class)).isEqualTo(new ObjectMapper().readValue(POD_JSON, Pod.class));
    }

    @Test
    void introspectsOnlyTheClassesThatOccur() throws JsonProcessingException {
        Set<Class<?>> introspected = new HashSet<>();
        mapper.registerModule(new SimpleModule("recorder").setDeserializerModifier(new BeanDeserializerModifier() {
            @Override
            public JsonDeserializer<?> modifyDeserializer(
                    DeserializationConfig config, BeanDescription description, JsonDeserializer<?> deserializer) {
                introspected.add(description.getBeanClass());
                return deserializer;
            }
        }));

        mapper.readValue(POD_JSON, Pod.class);

        assertThat(introspected).contains(Probe.class).doesNotContain(Affinity.class);
    }
}
