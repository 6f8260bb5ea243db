package io.davit.operator.runtime.reconcile.step;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Cleanup;
import io.davit.operator.Derived;
import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Outcome;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.Resources;
import io.davit.operator.runtime.reconcile.Site;
import io.davit.operator.runtime.reconcile.SteppedOperator;
import io.davit.operator.runtime.reconcile.TestNamespace;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class OptionalReferencesTest {

    @Operator(name = "sites")
    static final class Logins {
        volatile List<String> revoked = List.of();

        @Related(required = false)
        List<Ref<Secret>> logins(Site site) {
            return List.of(Ref.to("jane"), Ref.to("john"), Ref.to("nobody"));
        }

        @Desired
        ConfigMap users(Site site, List<Secret> logins) {
            return new ConfigMapBuilder()
                    .addToData("names", namesOf(logins).toString())
                    .build();
        }

        @Derived
        String title(Site site, Outcome<List<Secret>> logins) {
            return logins.getClass().getSimpleName();
        }

        @Desired(partial = true)
        List<Secret> marks(Site site, List<Secret> logins, String title) {
            return namesOf(logins).stream()
                    .map(name -> new SecretBuilder()
                            .withNewMetadata()
                            .withName(name)
                            .addToLabels("outcome", title)
                            .endMetadata()
                            .build())
                    .toList();
        }

        @External
        void grant(Site site, List<Secret> logins) {}

        @Cleanup
        void revoke(Site site, List<Secret> logins) {
            revoked = namesOf(logins);
        }

        private static List<String> namesOf(List<Secret> logins) {
            return logins.stream().map(Resources::name).toList();
        }
    }

    @RegisterExtension
    final TestNamespace namespace = new TestNamespace();

    @RegisterExtension
    final SteppedOperator operator = new SteppedOperator(namespace);

    @Test
    void methodsReceiveTheObjectsThatExistAndACleanupTheirCopies() {
        Logins logins = new Logins();
        namespace.create(Secret.class, "john", "");
        operator.start(logins);
        namespace.createSite("a", 1);
        operator.settle("a");
        assertThat(namespace.get(ConfigMap.class, "a").getData()).containsEntry("names", "[john]");
        assertThat(namespace.get(Secret.class, "john").getMetadata().getLabels())
                .containsEntry("outcome", "Missing");
        assertThat(namespace.condition("a", "Ready")).startsWith("True");

        namespace.create(Secret.class, "jane", "");
        operator.settle("a");
        assertThat(namespace.get(ConfigMap.class, "a").getData()).containsEntry("names", "[jane, john]");

        namespace.delete(Secret.class, "john");
        operator.settle("a");
        assertThat(namespace.get(ConfigMap.class, "a").getData()).containsEntry("names", "[jane]");

        namespace.delete(Site.class, "a");
        operator.reconcile("a");
        operator.awaitCalls();
        assertThat(logins.revoked).containsExactlyInAnyOrder("jane", "john");
    }
}
