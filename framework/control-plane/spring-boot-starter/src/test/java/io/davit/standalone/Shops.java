package io.davit.standalone;

import io.davit.operator.Check;
import io.davit.operator.Desired;
import io.davit.operator.FieldConversion;
import io.davit.operator.Operator;
import io.davit.operator.Stalled;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Version;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The classes of several builds of an application. */
final class Shops {

    private Shops() {}

    static final class First {

        @Group("example.com")
        @Version("v1")
        public static class Database extends CustomResource<Spec, Void> implements Namespaced {}

        public record Spec(int size) {}

        @Operator
        static class Databases {

            @Check
            void size(Database database) {
                if (database.getSpec().size() == 13) {
                    throw new IllegalStateException("the check has crashed");
                }
                if (database.getSpec().size() > 100) {
                    throw new Stalled("TooLarge", "too large for the first release");
                }
            }

            @Desired
            ConfigMap settings(Database database) {
                return new ConfigMapBuilder().addToData("release", "first").build();
            }
        }
    }

    /** Adds a field, an API version and a stricter check. */
    static final class Second {

        @Group("example.com")
        @Version("v1")
        public static class Database extends CustomResource<Spec, Void> implements Namespaced {}

        public record Spec(int size, String plan) {}

        @Group("example.com")
        @Kind("Database")
        @Version(value = "v2", storage = false)
        public static class DatabaseV2 extends CustomResource<SpecV2, Void> implements Namespaced {}

        public record SpecV2(int gigabytes, String plan) {}

        @Operator
        static class Databases {

            @Check
            void size(Database database) {
                if (database.getSpec().size() > 50) {
                    throw new Stalled("TooLarge", "too large for the second release");
                }
            }

            @Desired
            ConfigMap settings(Database database) {
                return new ConfigMapBuilder().addToData("release", "second").build();
            }
        }

        @Configuration(proxyBeanMethods = false)
        static class Versions {

            @Bean
            FieldConversion<Database, DatabaseV2> conversion() {
                return FieldConversion.between(Database.class, DatabaseV2.class).rename("spec.size", "spec.gigabytes");
            }
        }
    }

    /** Lacks the version that the others store, and needs a workload. */
    static final class Unrelated {

        @Group("example.com")
        @Version("v3")
        public static class Database extends CustomResource<First.Spec, Void> implements Namespaced {}

        @Operator
        static class Databases {

            @Desired
            Deployment server(Database database) {
                return new DeploymentBuilder()
                        .withNewSpec()
                        .withNewSelector()
                        .addToMatchLabels("app", "db")
                        .endSelector()
                        .withNewTemplate()
                        .withNewMetadata()
                        .addToLabels("app", "db")
                        .endMetadata()
                        .withNewSpec()
                        .addNewContainer()
                        .withName("db")
                        .withImage("db")
                        .endContainer()
                        .endSpec()
                        .endTemplate()
                        .endSpec()
                        .build();
            }
        }
    }
}
