package io.davit.webhook.registration;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.client.LabelSelectors;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NamespaceScopeTest {

    @Test
    void appliesOnlyToNamespacesThatMatchTheOperatorsSelector() {
        NamespaceScope scope = NamespaceScope.of(Set.of(), Set.of()).withSelector("team=shop,!paused");

        assertThat(LabelSelectors.format(scope.toLabelSelector()))
                .isEqualTo("!paused,team in (shop),kubernetes.io/metadata.name notin (kube-node-lease,kube-system)");
    }
}
