package com.example.webpages;

import static io.davit.operator.Resources.name;

import io.davit.operator.Operator;
import io.davit.operator.Reported;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import org.springframework.context.annotation.Profile;

/** Also reports the ready replicas, so a method receives each change of the Deployment. */
@Operator
@Profile("replicas")
class WebPagesWithReplicas extends WebPageDependents {

    @Reported
    WebPage.Status status(WebPage page, Service service, Deployment server) {
        return new WebPage.Status("http://" + name(service), server.getStatus().getReadyReplicas());
    }
}
