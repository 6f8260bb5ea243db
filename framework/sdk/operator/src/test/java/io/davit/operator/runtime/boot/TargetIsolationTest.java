package io.davit.operator.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Operator;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.reconcile.Site;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A problem with one part of a target affects only what needs that part. */
class TargetIsolationTest extends TargetFixture {

    @Operator
    static class SitesWithAccounts extends Sites {

        @Related(in = "region", required = false)
        Optional<Ref<ServiceAccount>> account(Site site) {
            return site.getSpec().replicas() == 2 ? Optional.of(Ref.to("account")) : Optional.empty();
        }
    }

    /** Counts the lists of objects in targets, and throttles the requests that identify a target's cluster. */
    static class Throttle implements Interceptor {

        final AtomicInteger lists = new AtomicInteger();
        final AtomicInteger rejections = new AtomicInteger();
        volatile boolean enabled;

        @Override
        public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
            String uri = request.uri().toString();
            if (enabled && uri.endsWith("/namespaces/kube-system")) {
                rejections.incrementAndGet();
                throw new KubernetesClientException("too many requests", 429, null);
            }
            if (uri.contains("/configmaps?") && uri.contains("limit=")) {
                lists.incrementAndGet();
            }
        }
    }

    private void grantInEu(String resources) throws IOException {
        eu.writeKubeconfigWithUser("as: operator, token: " + home.config().getOauthToken());
        eu.client().resourceList("""
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRole
                metadata: {name: operator}
                rules: [{apiGroups: ['*'], resources: [namespaces, leases, %s], verbs: ['*']}]
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRoleBinding
                metadata: {name: operator}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: operator}
                subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: operator}]
                """.formatted(resources)).serverSideApply();
    }

    @Test
    void servesTheResourcesThatNeedNoForbiddenKind() throws IOException {
        start(SitesWithAccounts.class);
        List.of("with-page", "without-page", "with-account").forEach(name -> createReady(name, "eu"));
        patch("without-page", "{'spec': {'replicas': 0}}");
        awaitReady("without-page");
        stop();
        grantInEu("secrets");
        start(SitesWithAccounts.class);

        patch("with-page", "{'spec': {'image': 'second'}}");
        patch("without-page", "{'spec': {'image': 'second'}}");
        awaitCondition("with-page", "KindUnavailable", "cannot watch configmaps", "forbidden");
        awaitReady("without-page");
        assertThat(bean(MeterRegistry.class)
                        .get("davit.operator.target.failed.watches")
                        .tag("target", "eu")
                        .gauge()
                        .value())
                .isEqualTo(2);

        grantInEu("secrets, configmaps");
        awaitReady("with-page");
        assertThat(textOf(eu, "with-page")).isEqualTo("second");
        patch("with-account", "{'spec': {'replicas': 2}}");
        awaitCondition("with-account", "KindUnavailable", "cannot watch serviceaccounts");
    }

    @Test
    void takesNoObjectOfAForbiddenKindForAbsent() throws IOException {
        start(Sites.class);
        createReady("a", "eu");
        String password = passwordOf(eu, "a");
        stop();
        grantInEu("configmaps");
        start(Sites.class);
        awaitCondition("a", "KindUnavailable", "cannot watch secrets");

        site("a").delete();
        awaitCondition("a", "forbidden", "davit.io/abandon-target=");
        assertThat(passwordOf(eu, "a")).isEqualTo(password);
    }

    /** Writes that kept the workers until the webhook's timeout would fail this test. */
    @Test
    @Tag("slow")
    void keepsNoWorkerForAWebhookThatHangsAndLimitsTheWritesThatWait() throws IOException {
        start(Sites.class, "davit.operator.max-concurrent-reconciles=1", "davit.operator.request-timeout=1h");
        createReady("first", "eu");
        try (ServerSocket silent = new ServerSocket(0, 100, InetAddress.getLoopbackAddress())) {
            eu.client().resource("""
                    apiVersion: admissionregistration.k8s.io/v1
                    kind: ValidatingWebhookConfiguration
                    metadata: {name: policy}
                    webhooks:
                    - name: policy.example.com
                      clientConfig: {url: "https://127.0.0.1:%d/"}
                      rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [secrets]}]
                      sideEffects: None
                      timeoutSeconds: 30
                      admissionReviewVersions: [v1]
                    """.formatted(silent.getLocalPort())).create();
            for (int i = 0; i < 14; i++) {
                create("stuck-" + i, "eu");
            }

            createReady("other", "us");

            awaitCondition("stuck-13", "too many requests to the target eu");
        }
    }

    @Test
    @Tag("slow")
    void keepsItsCachesWhileATargetThrottlesRequests() {
        start(List.of(Sites.class, Throttle.class));
        createReady("a", "eu");
        awaitIdle();
        Throttle throttle = bean(Throttle.class);
        int lists = throttle.lists.get();

        throttle.enabled = true;
        TestServer.await("both targets are throttled", () -> throttle.rejections.get() >= 2);
        throttle.enabled = false;

        patch("a", "{'spec': {'image': 'second'}}");
        awaitReady("a");
        assertThat(throttle.lists).hasPositiveValue().hasValue(lists);
    }
}
