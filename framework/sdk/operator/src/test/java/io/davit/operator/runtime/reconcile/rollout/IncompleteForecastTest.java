package io.davit.operator.runtime.reconcile.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Observed;
import io.davit.operator.Operator;
import io.davit.operator.runtime.reconcile.Site;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A forecast that could not compute the workloads says nothing about the methods that are called after it. */
class IncompleteForecastTest extends PacedTests {

    /** Its route follows an observation, so it does not wait for the first external call of a process. */
    @Operator(name = "sites")
    static final class Routing {
        String setting = "first";

        @Observed
        String primary(Site site) {
            return "a-0";
        }

        @Desired
        Secret route(Site site, Optional<String> primary) {
            return new SecretBuilder()
                    .addToStringData(primary.orElse("none"), setting)
                    .build();
        }

        @External(keep = true)
        String address(Site site) {
            return "registry";
        }

        @Desired
        ConfigMap settings(Site site, String address) {
            return new ConfigMapBuilder().addToData("setting", setting).build();
        }

        @Desired
        Deployment server(Site site, ConfigMap settings) {
            return site.workload(Deployment.class, "schedulerName: " + setting);
        }
    }

    @Test
    void settingThatTakesAFirstCallWaitsWithItsWorkload() {
        Routing routing = new Routing();
        release(routing, "1");
        namespace.createSite("a", 1);
        operator.settle("a");
        becomeReady("a");

        routing.setting = "second";
        release(routing, "1");
        operator.settle("a");

        assertThat(namespace.get(ConfigMap.class, "a").getData()).containsEntry("setting", "first");
        assertThat(heldObjects()).contains("ConfigMap/a", PacedSites.SERVER);
    }
}
