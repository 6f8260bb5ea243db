package org.example.hosting;

import static io.davit.operator.Resources.name;
import static io.davit.operator.Resources.text;
import static java.util.Objects.requireNonNullElse;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Reported;
import io.davit.operator.RestartOnChange;
import io.davit.operator.TargetCluster;
import io.davit.operator.Template;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.Optional;
import java.util.UUID;

@Operator
class Apps {

    @TargetCluster
    String region(App app) {
        return app.getSpec().region();
    }

    @Desired(in = "region")
    Secret login(App app, Optional<Secret> login) {
        String password = login.map(it -> text(it, "PASSWORD")).orElse(UUID.randomUUID().toString());
        return new SecretBuilder().addToStringData("PASSWORD", password).build();
    }

    @Desired(in = "region")
    Deployment server(App app, @RestartOnChange Secret login) {
        return Template.of("""
                spec:
                  selector: {matchLabels: {app: "${name}"}}
                  template:
                    metadata: {labels: {app: "${name}"}}
                    spec:
                      containers:
                      - {name: app, image: "${image}", envFrom: [{secretRef: {name: "${login}"}}]}
                """).with("name", name(app)).with("image", app.getSpec().image()).with("login", name(login)).as(Deployment.class);
    }

    @Reported
    App.Status status(App app, Deployment server) {
        return new App.Status(server.getStatus() == null ? 0 : requireNonNullElse(server.getStatus().getAvailableReplicas(), 0));
    }
}
