package io.davit.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import org.junit.jupiter.api.Test;

class PodTemplatesTest {

    private static final String BASE_TEMPLATE = """
            metadata: {labels: {app: db}}
            spec:
              containers:
              - name: db
                image: db:1
                args: [a, b]
                env: [{name: A, value: a}, {name: B, value: b}]
                readinessProbe: {exec: {command: [ready]}, periodSeconds: 5}
              volumes: [{name: data, emptyDir: {}}]
            """;

    @Test
    void mergesListsByMergeKey() {
        PodTemplateSpec base = parseTemplate(BASE_TEMPLATE);

        assertThat(PodTemplates.merge(base, parseTemplate("""
                metadata: {labels: {app: other, team: shop}}
                spec:
                  nodeSelector: {disk: ssd}
                  containers:
                  - {name: proxy, image: proxy}
                  - name: db
                    args: [c]
                    env: [{name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
                    readinessProbe: {tcpSocket: {port: 1}}
                  volumes: [{name: data, hostPath: {path: /data}}]
                """))).isEqualTo(parseTemplate("""
                metadata: {labels: {app: db, team: shop}}
                spec:
                  nodeSelector: {disk: ssd}
                  containers:
                  - name: db
                    image: db:1
                    args: [c]
                    env: [{name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}}}, {name: B, value: b}]
                    readinessProbe: {tcpSocket: {port: 1}, periodSeconds: 5}
                  - {name: proxy, image: proxy}
                  volumes: [{name: data, hostPath: {path: /data}}]
                """));
        assertThat(base).isEqualTo(parseTemplate(BASE_TEMPLATE));
    }

    @Test
    void leavesTemplateUnchangedWithoutOverrides() {
        assertThat(PodTemplates.merge(parseTemplate(BASE_TEMPLATE), null)).isEqualTo(parseTemplate(BASE_TEMPLATE));
        assertThat(PodTemplates.merge(parseTemplate(BASE_TEMPLATE), parseTemplate("spec: {}")))
                .isEqualTo(parseTemplate(BASE_TEMPLATE));
    }

    private static PodTemplateSpec parseTemplate(String yaml) {
        return Template.of(yaml).as(PodTemplateSpec.class);
    }

    @Test
    void insertsInitContainersBeforeTheOperatorsThatTheUserLists() {
        PodTemplateSpec own = Template.of("spec: {initContainers: [{name: fetch}, {name: join}]}")
                .as(PodTemplateSpec.class);
        PodTemplateSpec overrides = Template.of(
                        "spec: {initContainers: [{name: dns}, {name: vpn}, {name: join}, {name: last}]}")
                .as(PodTemplateSpec.class);

        assertThat(PodTemplates.merge(own, overrides).getSpec().getInitContainers())
                .extracting(Container::getName)
                .containsExactly("fetch", "dns", "vpn", "join", "last");
    }
}
