package io.davit.kubelet.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** There are a ConfigMap and a Secret {@code here}, each with a key {@code k}. */
class PodReferenceCheckerTest {

    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final PodReferenceChecker REFERENCES = new PodReferenceChecker(
            "ns",
            new ConfigSources() {
                @Override
                public Optional<Set<String>> configMapKeys(String name) {
                    return name.equals("here") ? Optional.of(Set.of("k")) : Optional.empty();
                }

                @Override
                public Optional<Set<String>> secretKeys(String name) {
                    return configMapKeys(name);
                }
            },
            false,
            any -> List.of());

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "configMap: {name: here} | ",
                "configMap: {name: gone} | configmap \"gone\" not found",
                "configMap: {name: gone, optional: true} | ",
                "configMap: {name: here, items: [{key: x, path: p}]} | configmap references non-existent config key: x",
                "secret: {secretName: gone} | secret \"gone\" not found",
                "projected: {sources: [{configMap: {name: kube-root-ca.crt}}, {secret: {name: gone}}]} | secret \"gone\" not found",
                "emptyDir: {} | ",
            })
    void reportsMissingVolumeSources(String source, String expectedMessage) {
        Pod pod = YAML.unmarshal(
                "--- {kind: Pod, apiVersion: v1, spec: {volumes: [{name: v, %s}]}}".formatted(source), Pod.class);

        assertThat(REFERENCES.checkVolumes(pod))
                .hasSize(expectedMessage == null ? 0 : 1)
                .allSatisfy(message -> assertThat(message)
                        .isEqualTo("MountVolume.SetUp failed for volume \"v\" : " + expectedMessage));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "envFrom: [{configMapRef: {name: here}}, {secretRef: {name: gone}}] | secret \"gone\" not found",
                "envFrom: [{secretRef: {name: gone, optional: true}}] | ",
                "env: [{name: A, valueFrom: {configMapKeyRef: {name: gone, key: k}}}] | configmap \"gone\" not found",
                "env: [{name: A, valueFrom: {configMapKeyRef: {name: here, key: x}}}] | couldn't find key x in ConfigMap ns/here",
                "env: [{name: A, valueFrom: {secretKeyRef: {name: here, key: x}}}] | couldn't find key x in Secret ns/here",
                "env: [{name: A, value: b}, {name: B, valueFrom: {secretKeyRef: {name: here, key: k}}}] | ",
            })
    void reportsMissingEnvironmentSources(String source, String expectedMessage) {
        Container container = YAML.unmarshal("--- {name: c, %s}".formatted(source), Container.class);

        assertThat(REFERENCES.checkEnvironment(container)).isEqualTo(Optional.ofNullable(expectedMessage));
    }
}
