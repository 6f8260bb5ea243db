package io.davit.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TemplateTest {

    @Test
    void preventsValuesFromInjectingFieldsOrPlaceholders() {
        String hostile = "a\"}\nimmutable: true\n${value} $1 \\";
        ConfigMap map = Template.of("data: {whole: '${value}', part: '<${value}>', literal: '$${value} $(HOME)'}")
                .with("value", hostile)
                .as(ConfigMap.class);

        assertThat(map.getData())
                .isEqualTo(Map.of("whole", hostile, "part", "<" + hostile + ">", "literal", "${value} $(HOME)"));
        assertThat(map.getImmutable()).isNull();
    }

    @Test
    void preservesValueTypeOfStandalonePlaceholder() {
        Deployment server = Template.of("""
                metadata:
                  labels: ${labels}
                  name: ${name}
                spec:
                  replicas: ${replicas}
                  template: {spec: {volumes: [{name: a, secret: {defaultMode: 0440}}]}}
                """)
                .with("labels", Map.of("a", "b"))
                .with("name", null)
                .with("replicas", 3)
                .as(Deployment.class);

        assertThat(server.getMetadata().getLabels()).isEqualTo(Map.of("a", "b"));
        assertThat(server.getMetadata().getName()).isNull();
        assertThat(server.getSpec().getReplicas()).isEqualTo(3);
        assertThat(server.getSpec()
                        .getTemplate()
                        .getSpec()
                        .getVolumes()
                        .getFirst()
                        .getSecret()
                        .getDefaultMode())
                .isEqualTo(0440);
    }

    @Test
    void rendersDocumentsOfDifferentKinds() {
        List<HasMetadata> objects = Template.of(
                        "{apiVersion: v1, kind: ConfigMap}\n---\n---\n{apiVersion: example.com/v1, kind: Other}")
                .objects();

        assertThat(objects).hasExactlyElementsOfTypes(ConfigMap.class, GenericKubernetesResource.class);
    }

    @Test
    void reportsMissingValues() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Template.of("data: {a: '${b}'}").as(ConfigMap.class))
                .withMessageStartingWith("the template has no value for ${b}");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Template.of("data: {}").objects())
                .withMessage("document 1 of the template needs an apiVersion and a kind");
    }
}
