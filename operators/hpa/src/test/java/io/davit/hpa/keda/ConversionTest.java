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
            "TriggerAuthentication shop/vault",
            "spec: {hashiCorpVault: {address: vault}}",
            "TriggerAuthentication shop/odd",
            "spec: {secretTargetRef: [{parameter: ca, name: 'two words', key: ca}]}",
            "TriggerAuthentication shop/hidden",
            "spec: {secretTargetRef: [{parameter: tls, name: absent, key: tls}]}",
            "ClusterTriggerAuthentication /kafka",
            """
        spec:
          secretTargetRef:
          - {parameter: sasl, name: user, key: sasl}
          - {parameter: tls, name: user, key: tls}
          - {parameter: username, name: user, key: name}
          - {parameter: password, name: user, key: password}
          - {parameter: ca, name: cluster-ca, key: ca.crt}
        """,
            "Secret shop/queues",
            "stringData: {URL: 'amqps://app:hunter2@mq/'}",
            "ConfigMap shop/settings",
            "data: {REDIS: 'cache:6380'}",
            "Deployment shop/web",
            """
        spec:
          template:
            spec:
              containers:
              - envFrom: [{configMapRef: {name: settings}}, {prefix: MQ_, secretRef: {name: queues}}]
                env:
                - {name: PASSWORD, valueFrom: {secretKeyRef: {name: redis, key: auth}}}
                - {name: INLINE, value: hunter2}
                - {name: COMPUTED, value: $(REDIS)}
        """,
            "Secret keda/user",
            "stringData: {sasl: scram_sha512, password: hunter2}\ndata: {tls: ZW5hYmxlCg==}");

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
          prometheus: {query: sum(jobs) or vector(0), nonFiniteAsZero: true}
          target: {averageValue: '0.5'}
          headers: {X-Org: a}
          secretRef: {name: login}
          secretKeys: {token: api-key}
        - {name: metrics-api, url: 'http://api/stats', http: {jsonPointer: /queues/0/a.b~1c}, target: {value: '8'}, activationThreshold: '2'}
        """));
        assertThat(conversion.endpoints()).containsExactly("https://thanos", "http://api/stats");
        assertThat(conversion.commands())
                .containsExactly(
                        "kubectl -n shop label --overwrite secret login hpa.davit.io/credentials=true --field-manager=davit-admin");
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
        triggers: [{type: redis, metadata: {addressFromEnv: COMPUTED}}]     | addressFromEnv: cannot resolve COMPUTED
        triggers: [{type: redis, metadata: {passwordFromEnv: UNSET}}]       | passwordFromEnv: cannot resolve UNSET
        triggers: [{type: rabbitmq, metadata: {host: mq}}]                  | host: must be an AMQP or HTTP URL
        triggers: [{type: rabbitmq, metadata: {host: 'http://mq', mode: MessageRate}}] | only QueueLength
        triggers: [{type: rabbitmq, metadata: {host: 'http://mq', useRegex: 'true'}}]  | useRegex: is not supported
        """)
    void reportsUnconvertibleFieldsAndOmitsTheAutoscaler(String fields, String error) {
        Conversion conversion = convert(fields);

        assertThat(conversion.errors()).anySatisfy(each -> assertThat(each).contains(error));
        assertThat(conversion.autoscaler()).isNull();
    }

    @Test
    void convertsQueuesWithParametersFromTheTargetsEnvironment() {
        Conversion conversion = convert("""
        triggers:
        - {type: redis, metadata: {addressFromEnv: REDIS, passwordFromEnv: PASSWORD, listName: jobs, enableTLS: 'true', databaseIndex: '2'}}
        - {type: redis-streams, metadata: {host: cache, port: '6379', stream: s, consumerGroup: g, lagCount: '7', activationLagCount: '1'}}
        - {type: rabbitmq, metadata: {hostFromEnv: MQ_URL, queueName: new mail, mode: QueueLength, value: '3'}}
        """);

        assertThat(spec(conversion).get("triggers")).isEqualTo(parseYaml("""
        triggers:
        - {name: redis, url: 'rediss://cache:6380/2', redis: {key: jobs}, target: {averageValue: '5'}, secretRef: {name: redis}, secretKeys: {password: auth}}
        - {name: redis-streams, url: 'redis://cache:6379/0', redis: {key: s, consumerGroup: g}, target: {averageValue: '7'}, activationThreshold: '1'}
        - name: rabbitmq
          url: https://mq:15671/api/queues/%2F/new%20mail
          http: {jsonPointer: /messages_ready}
          target: {averageValue: '3'}
          secretRef: {name: queues}
          secretKeys: {connection-url: URL}
        """).get("triggers"));
        assertThat(conversion.toString()).doesNotContain("hunter2");
    }

    @Test
    void copiesInlineCredentialsWithoutRevealingThem() {
        Conversion conversion = convert("""
        triggers:
        - {type: redis, metadata: {address: 'cache:6379', passwordFromEnv: INLINE, listName: jobs}}
        - {type: rabbitmq, metadata: {host: 'https://app:hunter2@mq/console/shop', queueName: mail, queueLength: '3'}}
        """);

        assertThat(conversion.endpoints())
                .containsExactly("redis://cache:6379/0", "https://mq/console/api/queues/shop/mail");
        assertThat(conversion.toString())
                .doesNotContain("hunter2")
                .contains(
                        "password=<(kubectl -n shop get deployment web -o jsonpath='{.spec.template.spec.containers[0].env[1].value}')",
                        "connection-url=<(kubectl -n shop get scaledobject web -o jsonpath='{.spec.triggers[1].metadata.host}')");
    }
}
