package io.davit.admin.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.builtin.BuiltInKinds;
import io.davit.kinds.ResourceDefinition;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyLayoutTest {

    private static final List<ResourceDefinition> BUILT_IN_RESOURCES =
            BuiltInKinds.load().resources();

    @ParameterizedTest
    @CsvSource({
        "pods/default/web, pods/default/web",
        "deployments/default/web, deployments.apps/default/web",
        "services/specs/default/web, services/default/web",
        "services/specs/web, services/specs/web",
        "services/endpoints/default/web, endpoints/default/web",
        "minions/node-1, nodes/node-1",
        "ingress/default/web, ingresses.networking.k8s.io/default/web",
        "clusterroles/system:node, clusterroles.rbac.authorization.k8s.io/system:node",
        "apiregistration.k8s.io/apiservices/v1.apps, apiservices.apiregistration.k8s.io/v1.apps",
        "example.com/widgets/default/one, widgets.example.com/default/one",
        "ranges/serviceips, ",
        "pods, "
    })
    void mapsAKeyToItsResource(String key, String object) {
        for (String root : List.of("/registry/", "/clusters/one/", "/kubernetes.io/")) {
            KeyLayout layout = KeyLayout.detect(List.of(root + "namespaces/default"), BUILT_IN_RESOURCES);
            assertThat(layout.parseObjectName(root + key)
                            .map(ObjectName::toString)
                            .orElse(null))
                    .isEqualTo(object);
        }
    }

    @Test
    void ignoresKeysOutsideRegistryPrefix() {
        assertThat(KeyLayout.detect(List.of(), BUILT_IN_RESOURCES).parseObjectName("compact_rev_key"))
                .isEmpty();
    }
}
