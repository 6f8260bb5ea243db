package io.davit.operator.runtime.apply;

import static io.davit.operator.runtime.reconcile.TestObjects.API;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Template;
import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.reconcile.Site;
import io.davit.operator.runtime.reconcile.SteppedOperator;
import io.davit.operator.runtime.reconcile.TestNamespace;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Edits after which the operator's own fields are invalid. Patches are YAML in flow style. */
abstract class ConflictingFieldsTests {

    private static final String DEPLOYMENT = """
            spec:
              strategy: {type: Recreate}
              selector: {matchLabels: {app: a}}
              template:
                metadata: {labels: {app: a}}
                spec:
                  volumes: [{name: data, configMap: {name: a}}, {name: cache, emptyDir: {}}]
                  containers:
                  - name: main
                    image: app:1
                    env: [{name: PLAIN, value: a}, {name: PASSWORD, valueFrom: {secretKeyRef: {name: a, key: p}}}]
                    ports: [{name: http, containerPort: 8080}]
                    readinessProbe: {httpGet: {port: 8080}}
                    resources: {requests: {cpu: 500m}}
            """;

    private static final String HARMLESS_EDIT = """
            [{op: add, path: /spec/template/spec/nodeSelector, value: {disk: ssd}},
             {op: add, path: /spec/template/spec/containers/0/env/-, value: {name: EXTRA, value: b}},
             {op: add, path: /spec/template/spec/containers/0/resources/limits, value: {memory: 1Gi}},
             {op: add, path: /spec/template/spec/containers/0/ports/0, value: {name: quic, containerPort: 8080, protocol: UDP}},
             {op: add, path: /spec/template/spec/containers/-, value: {name: sidecar, image: proxy,
               volumeMounts: [{name: data, mountPath: /a&b}, {name: cache, mountPath: /cache}]}}]""";

    @Group("conflicts.example.com")
    @Version("v1")
    public static class Bucket extends GenericKubernetesResource implements Namespaced {}

    @Operator(name = "sites")
    static final class Returning {
        List<HasMetadata> objects = List.of();

        @Desired(
                kinds = {Deployment.class, Service.class, ConfigMap.class, Bucket.class},
                awaited = false)
        List<HasMetadata> objects(Site site) {
            return objects;
        }
    }

    /** Its writes have a precondition. */
    @Operator(name = "sites")
    static final class TakingItsResult {
        @Desired(awaited = false)
        Deployment server(Site site, Optional<Deployment> server) {
            return Template.of(DEPLOYMENT).as(Deployment.class);
        }
    }

    @RegisterExtension
    final TestNamespace namespace;

    @RegisterExtension
    final SteppedOperator operator;

    private final Returning returning = new Returning();

    ConflictingFieldsTests(TestNamespace namespace) {
        this.namespace = namespace;
        this.operator = new SteppedOperator(namespace);
    }

    @BeforeEach
    void start() {
        TestServer.installCrd(namespace.client(), Template.of("""
                metadata: {name: buckets.conflicts.example.com}
                spec:
                  group: conflicts.example.com
                  names: {kind: Bucket, plural: buckets}
                  scope: Namespaced
                  versions:
                  - name: v1
                    served: true
                    storage: true
                    schema:
                      openAPIV3Schema:
                        type: object
                        properties:
                          spec:
                            type: object
                            properties: {s3: {type: string}, gcs: {type: string}, owner: {type: string}, locked: {type: boolean}}
                            x-kubernetes-validations:
                            - {rule: 'has(self.s3) != has(self.gcs)'}
                            - {rule: '!has(self.locked) || self.s3 == oldSelf.s3', message: it is locked}
                            - {rule: '!has(oldSelf.owner) || has(self.owner)', message: it needs its owner, fieldPath: .owner}
                """).as(CustomResourceDefinition.class));
        namespace.createSite("a", 1);
        operator.start(returning);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # the list or object below spec               | the edit
        template/spec/containers/0/env/1              | {name: PASSWORD, value: edited}
        template/spec/containers/0/env/0              | {name: PLAIN, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        template/spec/volumes/0                       | {name: data, secret: {secretName: edited}}
        template/spec/volumes/1                       | {name: cache, hostPath: {path: /tmp}}
        template/spec/containers/0/readinessProbe     | {exec: {command: [edited]}}
        template/spec/containers/0/readinessProbe     | {tcpSocket: {port: 80}}
        template/spec/containers/0/ports/1            | {name: http, containerPort: 9090}
        template/spec/containers/0/resources          | {limits: {cpu: 100m, memory: 1Gi}}
        strategy                                      | {type: RollingUpdate}
        """)
    void revertsAnEditOfAWorkloadInOneWriteAndKeepsWhatDoesNoHarm(String path, String value) {
        installDeployment();
        JsonNode before = specOf(Deployment.class);
        replace(Deployment.class, "/spec/" + path, value);
        long generation = generation();

        assertThat(operator.settle("a")).containsExactly("changed Deployment a");

        assertThat(specOf(Deployment.class)).isEqualTo(before);
        assertThat(generation()).isEqualTo(generation + 1);
    }

    @Test
    void revertsSeveralEditsTogetherWithANewImageAndNamesWhatItHasRemoved() {
        installDeployment();
        String before = specOf(Deployment.class).toString();
        replace(Deployment.class, "/spec/template/spec/containers/0/env/1", "{name: PASSWORD, value: edited}");
        replace(Deployment.class, "/spec/strategy", "{type: RollingUpdate}");
        desire(Deployment.class, DEPLOYMENT.replace("app:1", "app:2"));

        operator.settle("a");

        assertThat(specOf(Deployment.class)).hasToString(before.replace("app:1", "app:2"));
        namespace.awaitEvent(
                "Normal Repaired Repaired Deployment a, because the operator's fields were invalid together with these,"
                        + " which it has removed: .spec.strategy.rollingUpdate,"
                        + " .spec.template.spec.containers[{\"name\":\"main\"}].env[{\"name\":\"PASSWORD\"}].value");
    }

    @Test
    void revertsAnEditForAMethodThatTakesItsResult() {
        operator.start(new TakingItsResult());
        operator.settle("a");
        replace(Deployment.class, "/spec/strategy", "{type: RollingUpdate}");

        assertThat(operator.step("a")).containsExactly("changed Deployment a");
    }

    @Test
    void sidecarLosesOnlyItsMountOfAVolumeThatIsGone() {
        installDeployment();
        desire(Deployment.class, DEPLOYMENT.replace("{name: data, configMap: {name: a}}, ", ""));

        operator.settle("a");

        assertThat(specOf(Deployment.class).at("/template/spec/containers/1/volumeMounts"))
                .isEqualTo(yaml("[{name: cache, mountPath: /cache}]"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # in the manifest           | the mistake
        image: app:1                | image: ''
        {name: PLAIN, value: a}     | {name: PLAIN, value: a, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        {app: a}                    | {app: immutable}
        {type: Recreate}            | {type: Recreate, rollingUpdate: {maxSurge: 1}}
        """)
    void manifestThatIsInvalidInItselfRemovesNothing(String correct, String mistake) {
        installDeployment();
        replace(Deployment.class, "/spec/template/spec/containers/0/env/1", "{name: PASSWORD, value: edited}");
        desire(Deployment.class, DEPLOYMENT.replace(correct, mistake));
        List<String> dryRuns = namespace.recordRequests(".*dryRun.*");

        assertRejectedAndUnchanged(Deployment.class);
        assertThat(dryRuns).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # the desired spec                                        | the edit
        ports: [{name: http, port: 80}]                           | ports: [{name: http, port: 81, targetPort: 80}]
        ports: [{port: 80}]                                       | ports: [{port: 81}]
        ports: [{name: dns, port: 53}]                            | ports: [{name: dns, port: 53, protocol: UDP}]
        type: NodePort, ports: [{name: a, port: 80, nodePort: 30080}] | ports: [{name: b, port: 81, nodePort: 30080}]
        type: ClusterIP, ports: [{port: 80}]                      | type: LoadBalancer, loadBalancerSourceRanges: [10.0.0.0/8]
        """)
    void revertsAnEditOfAService(String spec, String edit) {
        desire(Service.class, "spec: {" + spec + "}");
        operator.settle("a");
        namespace.patch(Service.class, "a", "spec: {sessionAffinity: ClientIP}");
        JsonNode before = specOf(Service.class);
        namespace.patch(Service.class, "a", "spec: {" + edit + "}");

        assertThat(operator.settle("a")).containsExactly("changed Service a");

        assertThat(specOf(Service.class)).isEqualTo(before);
    }

    @Test
    void revertsAnEditOfACustomResourceThatHasAFieldWhichCannotBeRemoved() {
        desire(Bucket.class, "spec: {s3: first}");
        operator.settle("a");
        namespace.patch(Bucket.class, "a", "spec: {s3: null, gcs: edited, owner: jane}");

        operator.settle("a");

        assertThat(specOf(Bucket.class)).isEqualTo(yaml("{s3: first, owner: jane}"));
    }

    @Test
    void removesNoFieldThatForbidsAChange() {
        desire(Bucket.class, "spec: {s3: first}");
        operator.settle("a");
        namespace.patch(Bucket.class, "a", "spec: {locked: true}");
        desire(Bucket.class, "spec: {s3: second}");

        assertRejectedAndUnchanged(Bucket.class);
    }

    @Test
    void removesNoDataToMakeRoom() {
        String half = "x".repeat(600_000);
        desire(ConfigMap.class, "data: {own: small}");
        operator.settle("a");
        namespace.patch(ConfigMap.class, "a", "data: {foreign: " + half + "}");
        desire(ConfigMap.class, "data: {own: " + half + "}");

        assertRejectedAndUnchanged(ConfigMap.class);
    }

    private void assertRejectedAndUnchanged(Class<? extends HasMetadata> kind) {
        String version = namespace.get(kind, "a").getMetadata().getResourceVersion();

        assertThat(operator.problemsOf(operator.reconcile("a")))
                .singleElement()
                .asString()
                .startsWith("Invalid");
        assertThat(namespace.get(kind, "a").getMetadata().getResourceVersion()).isEqualTo(version);
    }

    private void installDeployment() {
        desire(Deployment.class, DEPLOYMENT);
        operator.settle("a");
        edit(Deployment.class, HARMLESS_EDIT);
        assertThat(operator.settle("a")).isEmpty();
    }

    private void desire(Class<? extends HasMetadata> kind, String yaml) {
        returning.objects = List.of(Template.of(yaml).as(kind));
    }

    private void replace(Class<? extends HasMetadata> kind, String path, String value) {
        edit(kind, "[{op: replace, path: %s, value: %s}]".formatted(path, value));
    }

    private void edit(Class<? extends HasMetadata> kind, String patch) {
        namespace
                .client()
                .resources(kind)
                .inNamespace(namespace.name())
                .withName("a")
                .patch(PatchContext.of(PatchType.JSON), yaml(patch).toString());
    }

    private JsonNode specOf(Class<? extends HasMetadata> kind) {
        return API.tree(namespace.get(kind, "a")).path("spec");
    }

    private long generation() {
        return namespace.get(Deployment.class, "a").getMetadata().getGeneration();
    }

    private static JsonNode yaml(String text) {
        return Serialization.unmarshal("---\nvalue: " + text, JsonNode.class).path("value");
    }
}
