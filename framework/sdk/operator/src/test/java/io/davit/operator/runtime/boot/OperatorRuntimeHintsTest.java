package io.davit.operator.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.aot.hint.predicate.RuntimeHintsPredicates.reflection;
import static org.springframework.aot.hint.predicate.RuntimeHintsPredicates.resource;

import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.aot.generate.DefaultGenerationContext;
import org.springframework.aot.generate.InMemoryGeneratedFiles;
import org.springframework.aot.generate.NameGenerator;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.aot.ApplicationContextAotGenerator;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.javapoet.ClassName;

class OperatorRuntimeHintsTest {

    record Shelf(String name) {}

    record Spec(List<Shelf> shelves) {}

    record Status(int size) {}

    record Account(String id) {}

    static class Shop extends CustomResource<Spec, Status> {}

    @Operator
    static class Shops {

        @External
        Account account(Shop shop) {
            return new Account("1");
        }

        @Desired
        List<ConfigMap> shelves(Shop shop) {
            return List.of();
        }

        @Desired(kinds = Secret.class)
        List<HasMetadata> others(Shop shop) {
            return List.of();
        }
    }

    @Test
    void aotProcessingRegistersOperatorsAndTheirResources() throws Exception {
        var generation = new DefaultGenerationContext(
                new NameGenerator(ClassName.get("com.example", "Application")), new InMemoryGeneratedFiles());
        try (GenericApplicationContext context = new GenericApplicationContext()) {
            context.registerBeanDefinition("shops", new RootBeanDefinition(Shops.class));
            new ApplicationContextAotGenerator().processAheadOfTime(context, generation);
        }

        assertThat(generation.getRuntimeHints())
                .matches(reflection().onMethodInvocation(Shops.class, "account"), "operator method")
                .matches(reflection().onConstructorInvocation(Shop.class.getDeclaredConstructor()), "resource")
                .matches(reflection().onMethodInvocation(Shelf.class, "name"), "type in the spec")
                .matches(reflection().onMethodInvocation(Status.class, "size"), "status")
                .matches(reflection().onMethodInvocation(Account.class, "id"), "stored result")
                .matches(reflection().onMethodInvocation(ConfigMap.class, "setData"), "dependent")
                .matches(reflection().onMethodInvocation(Secret.class, "setData"), "declared kind")
                .matches(reflection().onType(Pod.class).negate(), "unused kind")
                .matches(resource().forResource("META-INF/fabric8/shops.example.com-v1.yml"), "CRD");
    }
}
