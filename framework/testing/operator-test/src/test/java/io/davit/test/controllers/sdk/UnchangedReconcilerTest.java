package io.davit.test.controllers.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.davit.operator.josdk.ConfigurationServiceCustomizer;
import io.davit.operator.josdk.ControllerConfigurationCustomizer;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** A reconciler that relies on its operator's settings, its own condition class and a Jackson module. */
@OperatorTest(UnchangedReconcilerTest.Jugs.class)
class UnchangedReconcilerTest {

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import(Jugs.class)
    static class Application {

        @Bean
        ConfigurationServiceCustomizer patchWithoutApply() {
            return settings -> settings.withUseSSAToPatchPrimaryResource(false);
        }

        @Bean
        ControllerConfigurationCustomizer resync(@Value("${jugs.resync:1h}") Duration interval) {
            return (reconciler, settings) -> {
                if (reconciler instanceof Jugs) {
                    settings.withReconciliationMaxInterval(interval);
                }
            };
        }

        @Bean
        SimpleModule lowerCaseWishes() {
            return new SimpleModule().addDeserializer(Wish.class, new JsonDeserializer<>() {
                @Override
                public Wish deserialize(JsonParser parser, DeserializationContext context) throws IOException {
                    return new Wish(
                            context.readTree(parser).path("text").asText().toLowerCase(Locale.ROOT));
                }
            });
        }
    }

    public record Wish(String text) {}

    public record Note(String type, @Nullable String reason) {}

    @Group("jugs.example.com")
    @Version("v1")
    public static class Jug extends CustomResource<Jug.Spec, Jug.Status> implements Namespaced {
        public record Spec(Wish wish) {}

        public record Status(@Nullable String error, List<Note> conditions) {}
    }

    static class Jugs implements Reconciler<Jug> {
        @Override
        public UpdateControl<Jug> reconcile(Jug jug, Context<Jug> context) {
            String wish = jug.getSpec().wish().text();
            if (wish.equals("nothing")) {
                return UpdateControl.noUpdate();
            }
            if (wish.equals("label")) {
                jug.getMetadata().getLabels().put("seen", "yes");
                return UpdateControl.patchResource(jug);
            }
            jug.setStatus(new Jug.Status(null, List.of(new Note("Full", null), new Note("Full", "of " + wish))));
            return UpdateControl.patchStatus(jug);
        }
    }

    @Test
    void clearsAnErrorFromBeforeTheMigration(TestCluster cluster, KubernetesClient client) {
        client.resource(apply(cluster, "old", "nothing")).editStatus(it -> {
            it.setStatus(new Jug.Status("the tap is dry", List.of()));
            return it;
        });

        apply(cluster, "old", "water");

        assertThat(awaitConditions(cluster, "old").error()).isNull();
    }

    @Test
    void patchesTheGivenResource(TestCluster cluster) {
        apply(cluster, "labeled", "label");

        assertThat(cluster.await(
                                Jug.class,
                                "labeled",
                                it -> !it.getMetadata().getLabels().isEmpty())
                        .getMetadata()
                        .getLabels())
                .containsEntry("seen", "yes");
    }

    @Test
    void readsWithTheModuleAndStoresItsOwnConditions(TestCluster cluster) {
        apply(cluster, "loud", "WINE");

        assertThat(awaitConditions(cluster, "loud").conditions())
                .containsExactly(new Note("Full", null), new Note("Full", "of wine"));
    }

    private static Jug apply(TestCluster cluster, String name, String wish) {
        return cluster.apply(
                "{apiVersion: jugs.example.com/v1, kind: Jug, metadata: {name: %s}, spec: {wish: {text: %s}}}"
                        .formatted(name, wish));
    }

    private static Jug.Status awaitConditions(TestCluster cluster, String name) {
        return cluster.await(
                        Jug.class,
                        name,
                        it -> it.getStatus() != null
                                && !it.getStatus().conditions().isEmpty())
                .getStatus();
    }
}
