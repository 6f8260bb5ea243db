package io.davit.test.controllers.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Cleanup;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Resources;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@OperatorTest({SecondNamespaceTest.Letters.class, SecondNamespaceTest.Offices.class})
class SecondNamespaceTest {

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import({Letters.class, Offices.class})
    static class Application {}

    @Group("namespaces.example.com")
    @Version("v1")
    public static class Letter extends CustomResource<Void, Void> implements Namespaced {}

    @Operator
    static class Letters {
        @Desired
        ConfigMap text(Letter letter) {
            return new ConfigMap();
        }

        @Cleanup
        void recall(Letter letter) {}
    }

    @Group("namespaces.example.com")
    @Version("v1")
    public static class Office extends CustomResource<Void, Void> {}

    @Operator
    static class Offices {
        @Desired
        Namespace namespace(Office office) {
            return new Namespace();
        }

        @Desired
        Optional<Letter> welcome(Office office, Namespace namespace) {
            Letter letter = letter();
            letter.getMetadata().setNamespace(Resources.name(namespace));
            return Optional.of(letter).filter(any -> Resources.name(office).endsWith("-welcome"));
        }
    }

    @Test
    void reconcilesWhatTheOperatorCreatesInItsNamespace(TestCluster cluster) {
        TestCluster created = cluster.in(cluster.namespace() + "-welcome");
        Office office = cluster.apply(office(created.namespace()));

        cluster.awaitIdle();
        assertThat(created.find(ConfigMap.class, "a")).isPresent();

        cluster.delete(cluster.awaitReady(office));
        cluster.awaitDeleted(office);
        created.awaitDeleted(letter());
    }

    @Test
    void reconcilesWhatTheTestAppliesInANamespaceOfTheOperator(TestCluster cluster) {
        TestCluster created = cluster.in(cluster.namespace() + "-empty");
        cluster.awaitReady(cluster.apply(office(created.namespace())));

        assertThat(created.awaitReady(created.apply(letter())).getFinalizers()).isNotEmpty();
    }

    @Test
    void reconcilesInANamespaceThatTheTestCreatesUntilItIsDeleted(TestCluster cluster) {
        TestCluster second = cluster.in(cluster.namespace() + "-second");
        Namespace namespace =
                cluster.apply("{apiVersion: v1, kind: Namespace, metadata: {name: %s}}".formatted(second.namespace()));

        assertThat(second.awaitReady(second.apply(letter())).getFinalizers()).isNotEmpty();
        cluster.awaitReady(cluster.apply(letter()));

        cluster.delete(namespace);
        cluster.awaitDeleted(namespace);
    }

    private static Office office(String name) {
        Office office = new Office();
        office.getMetadata().setName(name);
        return office;
    }

    private static Letter letter() {
        Letter letter = new Letter();
        letter.getMetadata().setName("a");
        return letter;
    }
}
