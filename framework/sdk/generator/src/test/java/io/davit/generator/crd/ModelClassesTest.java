package io.davit.generator.crd;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.crdv2.generator.v1.JsonSchema;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Built-in types get the same fields as from fabric8's generator, which uses Jackson's introspection. */
class ModelClassesTest {

    public record Spec(
            ConfigMap configMap,
            CronJob cronJob,
            HorizontalPodAutoscaler autoscaler,
            Ingress ingress,
            NetworkPolicy networkPolicy,
            Node node,
            PersistentVolume volume,
            Pod pod,
            Service service,
            StatefulSet statefulSet) {}

    @Group("test.example.com")
    @Version("v1")
    public static class All extends CustomResource<Spec, Void> {
        private static final long serialVersionUID = 1;
    }

    @Test
    void schemasHaveTheFieldsThatJacksonWrites() {
        JsonNode actual = new ObjectMapper()
                .valueToTree(CrdGenerator.of(List.of(All.class)).getFirst())
                .at("/spec/versions/0/schema/openAPIV3Schema/properties/spec");
        JsonNode fabric8Schema =
                new ObjectMapper().valueToTree(JsonSchema.from(All.class)).at("/properties/spec");

        assertThat(fieldTypes(actual)).hasSizeGreaterThan(2000).isEqualTo(fieldTypes(fabric8Schema));
    }

    /** The type of each field by its path. */
    private static Map<String, String> fieldTypes(JsonNode schema) {
        Map<String, String> found = new TreeMap<>();
        collectFieldTypes(schema, "", found);
        return found;
    }

    private static void collectFieldTypes(JsonNode schema, String path, Map<String, String> found) {
        found.put(path, schema.path("type").asText("any"));
        schema.path("properties")
                .properties()
                .forEach(field -> collectFieldTypes(field.getValue(), path + "." + field.getKey(), found));
        if (schema.has("items")) {
            collectFieldTypes(schema.get("items"), path + "[]", found);
        }
        if (schema.has("additionalProperties")) {
            collectFieldTypes(schema.get("additionalProperties"), path + "{}", found);
        }
    }
}
