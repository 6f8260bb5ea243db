package io.davit.generator.rbac;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.generator.Samples;
import io.davit.generator.samples.webpage.WebPage;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.RbacRule;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.Workflow;
import io.javaoperatorsdk.operator.api.reconciler.dependent.Dependent;
import io.javaoperatorsdk.operator.processing.GroupVersionKind;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.CRUDKubernetesDependentResource;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.GenericKubernetesDependentResource;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.KubernetesDependentResource;
import io.javaoperatorsdk.operator.processing.dependent.workflow.CRDPresentActivationCondition;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RbacGeneratorTest {

    @Operator(retired = Service.class)
    static class Pages {
        @Desired(keep = true)
        Secret kept(WebPage page) {
            return new Secret();
        }

        @Desired(keep = true, recreate = true)
        Job recreated(WebPage page) {
            return new Job();
        }
    }

    @Test
    void grantsDeleteOnlyWhereNeeded() {
        assertThat(grantedVerbs(Pages.class))
                .contains(
                        "secrets [get, list, watch, create, patch]",
                        "jobs [get, list, watch, create, patch, delete]",
                        "services [list, watch, delete]");
    }

    @Operator
    abstract static class Rendering {
        @Desired(kinds = {ConfigMap.class, Service.class})
        abstract List<HasMetadata> rendered(WebPage page);

        @Related
        abstract List<Ref<Pod>> pods(WebPage page);

        @Desired(partial = true)
        abstract List<Pod> annotated(WebPage page, List<Pod> pods);

        @Desired(keep = true, once = true)
        abstract Job migration(WebPage page);
    }

    @Test
    void partialObjectsGetPatchButNotCreateOrDelete() {
        assertThat(grantedVerbs(Rendering.class))
                .contains(
                        "configmaps [get, list, watch, create, patch, delete]",
                        "services [get, list, watch, create, patch, delete]",
                        "pods [list, watch, patch]",
                        "jobs [get, list, watch, create, patch, delete]");
    }

    @RbacRule(
            resources = {"pods", "pods/log"},
            verbs = "get")
    @RbacRule(
            resources = "nodes",
            verbs = {"watch", "list"})
    @RbacRule(resources = "secrets", resourceNames = "root", verbs = "get", allNamespaces = true)
    static class Logs {}

    @Test
    void explicitRulesFollowTheScopeOfTheirResources() {
        assertThat(RbacGenerator.generate(List.of(Logs.class, String.class), warning -> {}))
                .map(permission -> permission.scope() + " " + permission.resource() + " " + permission.names() + " "
                        + permission.verbs())
                .containsExactly(
                        "CLUSTER nodes [] [list, watch]",
                        "CLUSTER secrets [root] [get]",
                        "WATCHED pods [] [get]",
                        "WATCHED pods/log [] [get]");
    }

    static class ConfigMapDependent extends CRUDKubernetesDependentResource<ConfigMap, WebPage> {}

    static class ReadOnlyDeploymentDependent extends KubernetesDependentResource<Deployment, WebPage> {}

    @Workflow(
            dependents = {
                @Dependent(type = ConfigMapDependent.class),
                @Dependent(type = ReadOnlyDeploymentDependent.class)
            })
    static class WorkflowReconciler implements Reconciler<WebPage> {
        @Override
        public UpdateControl<WebPage> reconcile(WebPage page, Context<WebPage> context) {
            return UpdateControl.noUpdate();
        }
    }

    @Test
    void infersPermissionsFromReconcilerDependents() {
        assertThat(grantedVerbs(WorkflowReconciler.class))
                .containsExactly(
                        "configmaps [get, list, watch, create, update, patch, delete]",
                        "events [create, patch]",
                        "deployments [get, list, watch]",
                        "webpages [get, list, watch, patch]",
                        "webpages/status [patch]");
    }

    static class ServiceMonitorDependent extends GenericKubernetesDependentResource<WebPage> {
        ServiceMonitorDependent() {
            super(new GroupVersionKind("monitoring.coreos.com", "v1", "ServiceMonitor"));
        }
    }

    @Workflow(
            dependents =
                    @Dependent(
                            type = ServiceMonitorDependent.class,
                            activationCondition = CRDPresentActivationCondition.class))
    static class MonitoredReconciler extends WorkflowReconciler {}

    @Test
    void crdPresentConditionGrantsGetOnCrds() {
        assertThat(grantedVerbs(MonitoredReconciler.class))
                .containsExactlyInAnyOrder(
                        "customresourcedefinitions [get]",
                        "events [create, patch]",
                        "webpages [get, list, watch, patch]",
                        "webpages/status [patch]");
    }

    static class GenericReconciler<P extends HasMetadata> implements Reconciler<P> {
        @Override
        public UpdateControl<P> reconcile(P resource, Context<P> context) {
            return UpdateControl.noUpdate();
        }
    }

    static class PodReconciler extends GenericReconciler<Pod> {}

    @Test
    void genericReconcilersImplyNoPermissions() {
        assertThat(grantedVerbs(GenericReconciler.class)).isEmpty();
        assertThat(grantedVerbs(PodReconciler.class))
                .containsExactly("events [create, patch]", "pods [get, list, watch, patch]");
    }

    @Test
    void warnsOfPrivilegeEscalation() {
        List<String> warnings = new ArrayList<>();

        RbacGenerator.generate(Samples.TENANT.classes(), warnings::add);

        assertThat(warnings)
                .singleElement()
                .asString()
                .startsWith(
                        "Tenants.admins grants permissions, which the API server denies unless the operator holds them");
    }

    private static List<String> grantedVerbs(Class<?> type) {
        return RbacGenerator.generate(List.of(type), warning -> {}).stream()
                .map(permission -> permission.resource() + " " + permission.verbs())
                .toList();
    }
}
