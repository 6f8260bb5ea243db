package com.example;

import static io.davit.operator.Resources.name;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.certificate.Issuer;
import com.example.schema.PretendedDatabase;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Import;

/** All samples at once, in good times and in bad ones: they need each right that their chart grants, and no other. */
@OperatorTest
@Import(PretendedDatabase.class)
class PermissionsTest {

    static final String RESOURCES = """
            apiVersion: example.com/v1
            kind: WebPage
            metadata: {name: hello}
            spec: {html: <h1>Ahoy</h1>, host: hello.example.com}
            ---
            apiVersion: example.com/v1
            kind: Schema
            metadata: {name: shop}
            spec: {encoding: utf8mb4}
            ---
            apiVersion: example.com/v1
            kind: Download
            metadata: {name: nothing}
            spec: {url: "file:/nothing"}
            ---
            apiVersion: cache.example.com/v1alpha1
            kind: Memcached
            metadata: {name: cache}
            spec: {size: 2}
            ---
            apiVersion: example.com/v1
            kind: Certificate
            metadata: {name: door}
            spec: {dnsNames: [shop.example.com], issuer: ca, days: 90}
            ---
            apiVersion: example.com/v1
            kind: Tenant
            metadata: {name: globex}
            spec: {stages: [dev], administrators: [alice], quota: {pods: 10}}
            ---
            apiVersion: batch.example.com/v1
            kind: CronJob
            metadata: {name: report}
            spec:
              schedule: "*/5 * * * *"
              successfulJobsHistoryLimit: 0
              jobTemplate:
                spec: {template: {spec: {restartPolicy: Never, containers: [{name: report, image: busybox}]}}}
            ---
            apiVersion: v1
            kind: Namespace
            metadata: {name: visitor, labels: {wants.example.com/badge: %s}}
            """;
    static final String BADGE = """
            apiVersion: v1
            kind: Secret
            metadata: {name: badge, labels: {example.com/share: "yes"}}
            stringData: {user: alice}
            """;

    static final String JOB = """
            apiVersion: batch/v1
            kind: Job
            metadata: {name: report-%d}
            spec: {template: {spec: {restartPolicy: Never, containers: [{name: report, image: busybox}]}}}
            """;

    static final List<Class<? extends HasMetadata>> DEPENDENT_KINDS = List.of(
            ConfigMap.class, Deployment.class, Service.class, Ingress.class, Secret.class,
            Namespace.class, ResourceQuota.class, RoleBinding.class, NetworkPolicy.class);

    @Test
    void everyPermissionIsNeeded(TestCluster cluster, KubernetesClient client) throws Exception {
        cluster.apply(Issuer.named("ca"));
        cluster.apply(RESOURCES.formatted(cluster.namespace()));
        cluster.apply(BADGE);
        cluster.advance(Duration.ofMinutes(5));
        cluster.awaitIdle();

        // An Event is repeated.
        cluster.apply(RESOURCES.formatted(cluster.namespace()).replace("file:/nothing", "file:/still-nothing"));

        // Finished runs go.
        Job run = cluster.list(Job.class).getFirst();
        cluster.simulateReady(Job.class, name(run));
        cluster.awaitDeleted(run);

        // Somebody else has the name of the next run.
        cluster.apply(JOB.formatted(Long.parseLong(name(run).replace("report-", "")) + 5));

        // What an earlier release has called otherwise goes, too.
        List<HasMetadata> old = dependents(client).stream()
                .map(each -> client.resource(copy(client, each)).create())
                .toList();
        old.forEach(cluster::awaitDeleted);

        // Somebody removes labels by which operators know their objects.
        dependents(client).forEach(each -> client.resource(each).edit(unlabelled()));
        cluster.advance(Duration.ofMinutes(5));
        cluster.awaitIdle();

        // A resource is no longer meant.
        cluster.apply(BADGE.replace("yes", "no"));
        cluster.awaitIdle();

        assertThat(cluster.unusedPermissions()).isEmpty();
    }

    private static List<HasMetadata> dependents(KubernetesClient client) {
        return DEPENDENT_KINDS.stream()
                .flatMap(kind -> client.resources(kind).inAnyNamespace().list().getItems().stream())
                .<HasMetadata>map(each -> each)
                .filter(each -> each.getMetadata().getLabels() != null
                        && each.getMetadata().getLabels().keySet().stream().anyMatch(label -> label.endsWith("/part")))
                .toList();
    }

    private static HasMetadata copy(KubernetesClient client, HasMetadata object) {
        HasMetadata copy = client.getKubernetesSerialization().clone(object);
        copy.setMetadata(new ObjectMetaBuilder()
                .withName(name(object) + "-old")
                .withNamespace(object.getMetadata().getNamespace())
                .withLabels(object.getMetadata().getLabels())
                .withAnnotations(object.getMetadata().getAnnotations())
                .withOwnerReferences(object.getMetadata().getOwnerReferences())
                .build());
        // The origin ends with the object's name: a mere copy is not a dependent.
        copy.getMetadata().getAnnotations()
                .replaceAll((key, value) -> key.endsWith("/origin") ? value + "-old" : value);
        if (copy instanceof Service service) {
            service.getSpec().setClusterIP(null);
            service.getSpec().setClusterIPs(null);
        }
        return copy;
    }

    private static UnaryOperator<HasMetadata> unlabelled() {
        return object -> {
            object.getMetadata().getLabels().keySet().removeIf(label -> label.endsWith("/part"));
            return object;
        };
    }
}
