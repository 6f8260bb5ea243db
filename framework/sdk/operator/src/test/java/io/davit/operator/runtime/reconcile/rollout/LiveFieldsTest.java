package io.davit.operator.runtime.reconcile.rollout;

import static io.davit.operator.runtime.reconcile.TestObjects.API;
import static io.davit.operator.runtime.reconcile.TestObjects.object;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LiveFieldsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # desired selector   | usable        | because
        member: b            | {member=b}    | another pod has that label
        member: c            | {}            | only a new template would have it
        role: replica        | {role=replica} | no template has the label, so the system sets it
        member: a, pool: new | {member=a}    | the key is new
        """)
    void selectorChangesOnlyToWhatThePodsHave(String selector, String usable, String reason) {
        List<HasMetadata> dependents = List.of(
                object(Deployment.class, "a", "spec: {template: {metadata: {labels: {member: a}}}}"),
                object(Pod.class, "b", "metadata: {labels: {member: b}}"),
                object(ConfigMap.class, "c", "spec: {template: {metadata: {labels: {member: c}}}}"));

        assertThat(LiveFields.usableSelector(
                        API, service(selector), service("member: a, role: primary"), dependents, true))
                .as(reason)
                .hasToString(usable);
    }

    @Test
    void labelThatNoWorkloadHasMayBeThatOfAMissingOne() {
        List<HasMetadata> dependents = List.of(object(Pod.class, "b", "metadata: {labels: {member: b}}"));
        Service live = service("app: shop, member: a, pool: old");

        assertThat(LiveFields.usableSelector(API, service("app: shop, member: b, pool: new"), live, dependents, false))
                .hasToString("{app=shop, member=b}");
    }

    @Test
    void labelOfATemplateIsNotSetByTheSystemEvenIfTheSelectorMatchesNoPod() {
        List<HasMetadata> dependents =
                List.of(object(Deployment.class, "a", "spec: {template: {metadata: {labels: {pool: second}}}}"));
        Service live = service("pool: third");

        assertThat(LiveFields.usableSelector(API, service("pool: first"), live, dependents, true))
                .isEmpty();
        assertThat(LiveFields.usableSelector(API, service("pool: second"), live, dependents, true))
                .hasToString("{pool=second}");
    }

    @Test
    void selectorDoesNotChangeToTheLabelOfAJob() {
        List<HasMetadata> dependents =
                List.of(object(Job.class, "a", "spec: {template: {metadata: {labels: {pool: first}}}}"));

        assertThat(LiveFields.usableSelector(API, service("pool: first"), service("pool: second"), dependents, true))
                .isEmpty();
    }

    @Test
    void onlyDeploymentsAndStatefulSetsHaveASize() {
        assertThat(LiveFields.replicasOf(object(Deployment.class, "a", "spec: {replicas: 2}")))
                .isEqualTo(2);
        assertThat(LiveFields.replicasOf(object(StatefulSet.class, "a", "spec: {replicas: 3}")))
                .isEqualTo(3);
        assertThat(List.of(new Deployment(), new StatefulSet(), new Pod()))
                .allMatch(each -> LiveFields.replicasOf(each) == null);
    }

    private static Service service(String selector) {
        return object(Service.class, "main", "spec: {selector: {" + selector + "}}");
    }
}
