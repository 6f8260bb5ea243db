package io.davit.admission.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.admission.cluster.WatchedObjects;
import io.davit.admission.known.KnownObjects;
import io.davit.admission.known.ParamResolver;
import io.davit.admission.known.RequiredObjects;
import io.davit.admission.verdict.LimitRanges;
import io.davit.model.GroupVersionKind;
import io.davit.model.selector.LabelSelector;
import io.davit.operator.client.ClusterClient;
import io.davit.policy.MisconfiguredPolicyException;
import io.davit.policy.ParamKind;
import io.davit.policy.ParamReference;
import io.davit.policy.ParamSource;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class WatchedObjectsTest {

    private static final RequiredObjects BOATS =
            new RequiredObjects(new GroupVersionKind("example.com", "v1", "Boat"), "");

    @Test
    void reportsAWatchAsStaleWhileItKeepsFailing() {
        AtomicInteger minutes = new AtomicInteger();
        InstantSource clock = () -> Instant.EPOCH.plus(Duration.ofMinutes(minutes.incrementAndGet()));
        try (AdmissionTestCluster cluster = AdmissionTestCluster.start();
                WatchedObjects watched = new WatchedObjects(
                        ClusterClient.of(cluster.client()), Long.MAX_VALUE, clock.withZone(ZoneOffset.UTC))) {
            cluster.createOrFail(Examples.BOAT_CRD);
            cluster.createOrFail(Examples.BOAT_MANIFEST);
            watched.watch(List.of(BOATS));
            assertThat(watched.knownObjects().all(BOATS.kind())).hasSize(1);

            for (boolean served : List.of(false, true)) {
                ObjectNode crd = AdmissionTestCluster.parseObject(
                        Examples.BOAT_CRD.replace("served: true", "served: " + served));
                assertThat(cluster.patch(crd, crd.toString()).message()).isEmpty();
                AdmissionTestCluster.await("served: " + served, () -> {
                    watched.checkWatches();
                    return watched.staleWatches().containsKey(BOATS) != served;
                });
            }
        }
    }

    @Test
    void findsParametersAndLookupsThatTheWatchHasNotReportedYet() throws MisconfiguredPolicyException {
        GroupVersionKind kind = new GroupVersionKind("", "v1", "ConfigMap");
        try (AdmissionTestCluster cluster = AdmissionTestCluster.start()) {
            WatchedObjects watched =
                    new WatchedObjects(ClusterClient.of(cluster.client()), Long.MAX_VALUE, Clock.systemUTC());
            watched.watch(List.of(new RequiredObjects(kind, "shop")));
            // The watch now lags for good.
            watched.close();
            for (String namespace : List.of("shop", "unwatched")) {
                cluster.ensureNamespace(namespace);
                cluster.createOrFail(
                        "{apiVersion: v1, kind: ConfigMap, metadata: {name: limits, namespace: %s, labels: {a: b}}}"
                                .formatted(namespace));
            }
            KnownObjects objects = watched.forReview();
            ParamSource.ParamLister params =
                    new ParamResolver(new KnownObjects(), objects).listerFor(new ParamKind(kind));

            assertThat(params.find(new ParamReference("limits", "", null, true), "shop"))
                    .hasSize(1);
            assertThat(params.find(new ParamReference("", "", LabelSelector.parse("a in (b, c)"), false), "shop"))
                    .hasSize(1);
            assertThat(params.find(new ParamReference("", "", LabelSelector.parse("a=c"), false), "shop"))
                    .isEmpty();
            assertThat(objects.get(kind, "shop", "limits")).isNotNull();
            assertThat(objects.get(kind, "shop", "limits,metadata.namespace=shop"))
                    .isNull();
            assertThat(objects.get(kind, "unwatched", "limits")).isNull();
            assertThat(watched.knownObjects().all(kind)).isEmpty();
        }
    }

    @Test
    void startsAnOptionalWatchOnceItIsPermitted() {
        try (AdmissionTestCluster cluster = AdmissionTestCluster.start()) {
            cluster.createOrFail("{apiVersion: v1, kind: ServiceAccount, metadata: {name: service}}");
            cluster.createOrFail("{apiVersion: v1, kind: LimitRange, metadata: {name: defaults}, spec: {limits: []}}");
            try (AdmissionTestCluster service = AdmissionTestCluster.of(cluster.config("default", "service"));
                    WatchedObjects watched =
                            new WatchedObjects(ClusterClient.of(service.client()), Long.MAX_VALUE, Clock.systemUTC())) {
                watched.watchIfPossible(List.of(new RequiredObjects(LimitRanges.KIND, "")));
                assertThat(watched.knownObjects().all(LimitRanges.KIND)).isEmpty();

                cluster.createOrFail("""
                        apiVersion: rbac.authorization.k8s.io/v1
                        kind: ClusterRoleBinding
                        metadata: {name: service}
                        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
                        subjects: [{kind: ServiceAccount, name: service, namespace: default}]
                        """);
                AdmissionTestCluster.await("the LimitRange", () -> {
                    watched.refresh(List.of());
                    return !watched.knownObjects().all(LimitRanges.KIND).isEmpty();
                });
            }
        }
    }
}
