package io.davit.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import org.junit.jupiter.api.Test;

class PodTemplatesTest {

    private static final String BASE = """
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
    void mergesListsByTheirKeys() {
        PodTemplateSpec base = pod(BASE);

        assertThat(PodTemplates.merge(base, pod("""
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
                """))).isEqualTo(pod("""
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
        assertThat(base).isEqualTo(pod(BASE));
    }

    @Test
    void absentOverridesChangeNothing() {
        assertThat(PodTemplates.merge(pod(BASE), null)).isEqualTo(pod(BASE));
        assertThat(PodTemplates.merge(pod(BASE), pod("spec: {}"))).isEqualTo(pod(BASE));
    }

    private static PodTemplateSpec pod(String yaml) {
        return Template.of(yaml).as(PodTemplateSpec.class);
    }
}
