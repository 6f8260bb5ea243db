package org.example.hosting;

import static io.davit.operator.Resources.name;
import static java.util.stream.Collectors.joining;

import io.davit.operator.RbacRule;
import io.davit.operator.client.TargetClients;
import org.springframework.stereotype.Component;

@Component
@RbacRule(resources = {"pods", "pods/log"}, verbs = {"get", "list"}, inTargets = true)
class Logs {

    private final TargetClients targets;

    Logs(TargetClients targets) {
        this.targets = targets;
    }

    String tail(App app) {
        return targets.forResource(app).pods().withLabel("app", name(app)).resources()
                .map(pod -> pod.tailingLines(100).getLog())
                .collect(joining());
    }
}
