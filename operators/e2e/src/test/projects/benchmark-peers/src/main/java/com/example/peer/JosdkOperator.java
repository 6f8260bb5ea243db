package com.example.peer;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.informer.Informer;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.Workflow;
import io.javaoperatorsdk.operator.api.reconciler.dependent.Dependent;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.CRUDKubernetesDependentResource;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.KubernetesDependent;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** The operator on java-operator-sdk and Spring Boot with their defaults. It has no leader election and no conditions. */
@SpringBootApplication
public class JosdkOperator {
    public static void main(String[] arguments) {
        start(new Pages());
    }

    static void start(Reconciler<?>... reconcilers) {
        SpringApplication.run(JosdkOperator.class, "--server.port=0", "--server.address=127.0.0.1");
        Operator operator = new Operator();
        for (Reconciler<?> reconciler : reconcilers) {
            operator.register(reconciler);
        }
        operator.start();
    }

    @Workflow(dependents = {@Dependent(type = Html.class), @Dependent(type = Server.class), @Dependent(type = Address.class)})
    public static class Pages implements Reconciler<WebPage> {
        @Override
        public UpdateControl<WebPage> reconcile(WebPage page, Context<WebPage> context) {
            WebPage patch = page.statusPatch();
            return patch.getStatus().url().equals(page.getStatus().url()) ? UpdateControl.noUpdate() : UpdateControl.patchStatus(patch);
        }
    }

    @KubernetesDependent(informer = @Informer(labelSelector = WebPage.PART))
    public static class Html extends CRUDKubernetesDependentResource<ConfigMap, WebPage> {
        @Override
        protected ConfigMap desired(WebPage page, Context<WebPage> context) {
            return page.html();
        }
    }

    @KubernetesDependent(informer = @Informer(labelSelector = WebPage.PART))
    public static class Server extends CRUDKubernetesDependentResource<Deployment, WebPage> {
        @Override
        protected Deployment desired(WebPage page, Context<WebPage> context) {
            return page.server();
        }
    }

    @KubernetesDependent(informer = @Informer(labelSelector = WebPage.PART))
    public static class Address extends CRUDKubernetesDependentResource<Service, WebPage> {
        @Override
        protected Service desired(WebPage page, Context<WebPage> context) {
            return page.service();
        }
    }
}
