package com.example.webpages;

import static io.davit.operator.Resources.name;

import io.davit.operator.Operator;
import io.davit.operator.Reported;
import io.fabric8.kubernetes.api.model.Service;
import org.springframework.context.annotation.Profile;

/** The operator of {@code davit new}. */
@Operator
@Profile("!replicas")
class WebPages extends WebPageDependents {

    @Reported
    WebPage.Status status(WebPage page, Service service) {
        return new WebPage.Status("http://" + name(service), null);
    }
}
