package io.davit.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;

/** An operator for the resources of one namespace, whose objects may be in others. */
class NamespacesTest {

    @Group("example.com")
    @Version("v1")
    public static class Letter extends CustomResource<Letter.Spec, Void> implements Namespaced {
        public record Spec(List<String> to) {}
    }

    @Operator
    static class Letters {
        @Related(anyNamespace = true)
        Ref<ConfigMap> text(Letter letter) {
            return Ref.to("kube-system", "text");
        }

        @Desired(anyNamespace = true)
        List<ConfigMap> copies(Letter letter, ConfigMap text) {
            return letter.getSpec().to().stream()
                    .map(namespace -> new ConfigMapBuilder()
                            .withNewMetadata()
                            .withNamespace(namespace)
                            .endMetadata()
                            .withData(text.getData())
                            .build())
                    .toList();
        }
    }

    private static TestServer server;
    private static ConfigurableApplicationContext application;

    @BeforeAll
    static void start() {
        server = new TestServer();
        server.installCrds(Letter.class);
        application = server.startApplication(List.of(Letters.class), "davit.operator.namespaces=default");
    }

    @AfterAll
    static void stop() {
        application.close();
        server.close();
    }

    private static void applyLetter(String namespace, String... to) {
        Letter letter = new Letter();
        letter.getMetadata().setName("hello");
        letter.getMetadata().setNamespace(namespace);
        letter.setSpec(new Letter.Spec(List.of(to)));
        server.client().resource(letter).serverSideApply();
    }

    private static void writeConfigMap(String text) {
        server.client()
                .resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withNamespace("kube-system")
                        .withName("text")
                        .endMetadata()
                        .addToData("text", text)
                        .build())
                .serverSideApply();
    }

    private static @Nullable ConfigMap copyIn(String namespace) {
        return server.client()
                .configMaps()
                .inNamespace(namespace)
                .withName("hello")
                .get();
    }

    private static boolean bothCopiesHave(String text) {
        return Stream.of("kube-public", "kube-node-lease").allMatch(namespace -> {
            ConfigMap copy = copyIn(namespace);
            return copy != null && copy.getData().containsValue(text);
        });
    }

    @Test
    void watchesDependentsAndReferencesInOtherNamespaces() throws Exception {
        applyLetter("default", "kube-public", "kube-node-lease");
        applyLetter("kube-system", "kube-system");
        writeConfigMap("Ahoy");
        TestServer.await("both copies are created", () -> bothCopiesHave("Ahoy"));

        writeConfigMap("Moin");
        TestServer.await("both copies are updated", () -> bothCopiesHave("Moin"));

        applyLetter("default", "kube-public");
        TestServer.await("one copy is pruned", () -> copyIn("kube-node-lease") == null);
        TestServer.await("idle", application.getBean(Operators.class)::isIdle);
        assertThat(copyIn("kube-public")).isNotNull();
        assertThat(copyIn("kube-system")).isNull();
    }
}
