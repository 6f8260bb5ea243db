package org.example.site;

import static io.davit.operator.Resources.labels;
import static io.davit.operator.Resources.name;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.Workflow;
import io.javaoperatorsdk.operator.api.reconciler.dependent.Dependent;
import io.javaoperatorsdk.operator.api.reconciler.dependent.DependentResource;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.CRUDKubernetesDependentResource;
import io.javaoperatorsdk.operator.processing.dependent.workflow.Condition;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/** A plain java-operator-sdk reconciler. The Service is created once the Deployment is available. */
@Component
@Workflow(dependents = {
    @Dependent(name = "html", type = SiteReconciler.Html.class),
    @Dependent(name = "server", type = SiteReconciler.Server.class, dependsOn = "html",
            readyPostcondition = SiteReconciler.Available.class),
    @Dependent(type = SiteReconciler.Endpoint.class, dependsOn = "server")
})
class SiteReconciler implements Reconciler<Site> {

    @Override
    public UpdateControl<Site> reconcile(Site site, Context<Site> context) {
        var workflow = context.managedWorkflowAndDependentResourceContext().getWorkflowReconcileResult().orElseThrow();
        Site patch = new Site();
        patch.setMetadata(metadata(site));
        patch.setStatus(new Site.Status(workflow.allDependentResourcesReady()));
        return patch.getStatus().equals(site.getStatus()) ? UpdateControl.noUpdate() : UpdateControl.patchStatus(patch);
    }

    static class Html extends CRUDKubernetesDependentResource<ConfigMap, Site> {
        @Override
        protected ConfigMap desired(Site site, Context<Site> context) {
            return new ConfigMapBuilder()
                    .withMetadata(metadata(site))
                    .addToData("index.html", site.getSpec().html())
                    .build();
        }
    }

    static class Server extends CRUDKubernetesDependentResource<Deployment, Site> {
        private final String image;

        Server(@Value("${sites.image:nginx:1.29}") String image) {
            this.image = image;
        }

        @Override
        protected Deployment desired(Site site, Context<Site> context) {
            return new DeploymentBuilder().withMetadata(metadata(site)).withNewSpec()
                    .withNewSelector().withMatchLabels(labels(site)).endSelector()
                    .withNewTemplate()
                        .withNewMetadata().withLabels(labels(site)).endMetadata()
                        .withNewSpec()
                            .addNewContainer().withName("nginx").withImage(image)
                                .addNewVolumeMount()
                                    .withName("html").withMountPath("/usr/share/nginx/html")
                                .endVolumeMount()
                            .endContainer()
                            .addNewVolume()
                                .withName("html")
                                .withNewConfigMap().withName(site.getMetadata().getName()).endConfigMap()
                            .endVolume()
                        .endSpec()
                    .endTemplate()
                    .endSpec().build();
        }
    }

    static class Available implements Condition<Deployment, Site> {
        @Override
        public boolean isMet(DependentResource<Deployment, Site> server, Site site, Context<Site> context) {
            return server.getSecondaryResource(site, context).filter(Readiness::isDeploymentReady).isPresent();
        }
    }

    static class Endpoint extends CRUDKubernetesDependentResource<Service, Site> {
        @Override
        protected Service desired(Site site, Context<Site> context) {
            return new ServiceBuilder().withMetadata(metadata(site))
                    .withNewSpec().withSelector(labels(site)).addNewPort().withPort(80).endPort().endSpec().build();
        }
    }

    private static ObjectMeta metadata(Site site) {
        return new ObjectMetaBuilder().withName(name(site)).withNamespace(site.getMetadata().getNamespace()).build();
    }
}
