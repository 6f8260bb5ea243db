package io.davit.hpa.keda;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConversionTest {

    private static final String KAFKA_TRIGGER_YAML =
            "triggers: [{type: kafka, authenticationRef: {%s}, metadata: {bootstrapServers: 'a:9093, b:9093', consumerGroup: g, topic: t}}]";
    private static final Map<String, String> REFERENCED_OBJECTS = Map.of(
            "TriggerAuthentication shop/token",
                    "spec: {secretTargetRef: [{parameter: bearerToken, name: login, key: api-key}]}",
            "TriggerAuthentication shop/vault", "spec: {hashiCorpVault: {address: vault}}",
            "TriggerAuthentication shop/odd", "spec: {secretTargetRef: [{parameter: ca, name: 'two words', key: ca}]}",
            "TriggerAuthentication shop/hidden", "spec: {secretTargetRef: [{parameter: tls, name: absent, key: tls}]}",
            "ClusterTriggerAuthentication /kafka", """
        spec:
          secretTargetRef:
          - {parameter: sasl, name: user, key: sasl}
          - {parameter: tls, name: user, key: tls}
          - {parameter: username, name: user, key: name}
          - {parameter: password, name: user, key: password}
          - {parameter: ca, name: cluster-ca, key: ca.crt}
        """,
            "Secret keda/user", "stringData: {sasl: scram_sha512, password: hunter2}\ndata: {tls: ZW5hYmxlCg==}");

    private static Map<?, ?> parseYaml(String text) {
        return new KubernetesSerialization().unmarshal(text, Map.class);
    }

    private static Conversion convert(String fields) {
        return Conversion.of(
                Map.of(
                        "metadata",
                        Map.of("name", "web", "namespace", "shop"),
                        "spec",
                        parseYaml("scaleTargetRef: {name: web}\n" + fields)),
                (kind, namespace, name) -> Optional.ofNullable(
                                REFERENCED_OBJECTS.get(kind + " " + namespace + "/" + name))
                        .map(ConversionTest::parseYaml),
                "keda");
    }

    private static Map<?, ?> spec(Conversion conversion) {
        assertThat(conversion.errors()).isEmpty();
        return (Map<?, ?>) Objects.requireNonNull(
                Objects.requireNonNull(conversion.autoscaler()).get("spec"));
    }

    @Test
    void convertsScaledObjectWithKedaDefaults() {
        Conversion conversion = convert("""
        fallback: {failureThreshold: 4, replicas: 6}
        advanced: {restoreToOriginalReplicaCount: true, scalingModifiers: {}}
        triggers:
        - {type: cpu, metricType: Utilization, metadata: {value: '60'}}
        - {type: cron, metadata: {timezone: Asia/Tokyo, start: 0 6 * * *, end: 0 20 * * *, desiredReplicas: '3'}}
        - type: prometheus
          authenticationRef: {name: token}
          metadata: {serverAddress: 'https://thanos', namespace: shop, query: sum(jobs), threshold: '0.50', authModes: bearer, customHeaders: X-Org=a}
        - type: metrics-api
          metricType: Value
          metadata: {url: 'http://api/stats', valueLocation: queues.0.a\\.b/c, targetValue: '8', activationTargetValue: '2'}
        """);

        assertThat(spec(conversion)).isEqualTo(parseYaml("""
        recommendOnly: true
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
        minReplicas: 0
        maxReplicas: 100
        cooldownPeriod: 300s
        replicasOnDeletion: 1
        fallback: {replicas: 6, after: 60s}
        metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 60}}}]
        schedules: [{timeZone: Asia/Tokyo, start: 0 6 * * *, end: 0 20 * * *, replicas: 3}]
        triggers:
        - name: prometheus
          url: https://thanos?namespace=shop
          prometheus: {query: sum(jobs) or vector(0)}
          target: {averageValue: '0.5'}
          headers: {X-Org: a}
          secretRef: {name: login}
          secretKeys: {token: api-key}
        - {name: metrics-api, url: 'http://api/stats', http: {jsonPointer: /queues/0/a.b~1c}, target: {value: '8'}, activationThreshold: '2'}
        """));
        assertThat(conversion.endpoints()).containsExactly("https://thanos", "http://api/stats");
        assertThat(conversion.commands())
                .containsExactly("kubectl -n shop label --overwrite secret login hpa.davit.io/credentials=true");
        assertThat(conversion.warnings()).contains("spec.fallback: never scales down");
    }

    @Test
    void mergesSecretsWithoutRevealingThem() {
        Conversion conversion =
                convert(KAFKA_TRIGGER_YAML.formatted("name: kafka, kind: ClusterTriggerAuthentication"));

        assertThat(spec(conversion).get("triggers")).isEqualTo(List.of(parseYaml("""
        name: kafka
        kafka: {bootstrapServers: ['a:9093', 'b:9093'], consumerGroup: g, topics: [t], offsetResetPolicy: latest, sasl: SCRAM-SHA-512}
        target: {averageValue: '10'}
        secretRef: {name: web-trigger-1}
        """)));
        assertThat(conversion.commands().getFirst())
                .startsWith(
                        "kubectl -n shop create secret generic web-trigger-1 --from-file=ca.crt=<(kubectl -n keda get secret cluster-ca ");
        assertThat(conversion.toString()).doesNotContain("hunter2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        triggers: [{type: aws-sqs-queue}]                                   | spec.triggers[0].type: 'aws-sqs-queue' is not supported
        advanced: {scalingModifiers: {formula: a + b}}                      | spec.advanced.scalingModifiers: has no equivalent
        maxReplicaCount: many                                               | spec.maxReplicaCount: must be a non-negative integer
        triggers: [{type: kafka, metadata: {topicFromEnv: TOPIC}}]          | spec.triggers[0].metadata.topicFromEnv: has no equivalent
        triggers: [{type: kafka, metadata: {sasl: gssapi}}]                 | spec.triggers[0].metadata.sasl: only
        triggers: [{type: metrics-api, metadata: {valueLocation: 'a.#'}}]   | valueLocation: only a path
        triggers: [{type: kafka, authenticationRef: {name: vault}}]         | TriggerAuthentication vault: spec.hashiCorpVault: has no equivalent
        triggers: [{type: kafka, authenticationRef: {name: other}}]         | TriggerAuthentication other is missing
        triggers: [{type: kafka, authenticationRef: {name: hidden}}]        | of Secret absent, which is missing
        triggers: [{type: prometheus, authenticationRef: {name: odd}}]      | has an invalid name
        """)
    void reportsUnconvertibleFieldsAndOmitsTheAutoscaler(String fields, String error) {
        Conversion conversion = convert(fields);

        assertThat(conversion.errors()).anySatisfy(each -> assertThat(each).contains(error));
        assertThat(conversion.autoscaler()).isNull();
    }
}
