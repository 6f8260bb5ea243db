package io.davit.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.davit.operator.Admission;
import io.davit.operator.Check;
import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Progress;
import io.davit.operator.Ready;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.Reported;
import io.davit.operator.RestartOnChange;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The messages for common mistakes in operator classes. The runtime's tests cover those that appear later. */
class OperatorErrorMessagesTest {

    @Group("example.com")
    @Version("v1")
    static class WebPage extends CustomResource<String, String> implements Namespaced {}

    static class MisspelledParameter {
        static class WebPages {
            @Desired
            ConfigMap html(WebPage page) {
                return new ConfigMap();
            }

            @Desired
            Deployment server(WebPage page, ConfigMap htm) {
                return new Deployment();
            }
        }
    }

    static class DuplicateKind {
        static class WebPages {
            @Desired
            Deployment server(WebPage page) {
                return new Deployment();
            }

            @Desired
            Deployment worker(WebPage page) {
                return new Deployment();
            }
        }
    }

    static class OptionalUsedAsRequired {
        static class WebPages {
            @Desired
            Optional<Ingress> door(WebPage page) {
                return Optional.empty();
            }

            @Reported
            String status(WebPage page, Ingress door) {
                return "";
            }
        }
    }

    static class DependencyCycle {
        static class WebPages {
            @Desired
            ConfigMap a(WebPage page, Secret b) {
                return new ConfigMap();
            }

            @Desired
            Secret b(WebPage page, ConfigMap a) {
                return new Secret();
            }
        }
    }

    static class Schemas {
        @External
        URI database(WebPage page) {
            return URI.create("");
        }
    }

    static class ProgressInDesired {
        static class WebPages {
            @Desired
            ConfigMap html(WebPage page, Progress<ConfigMap> progress) {
                return new ConfigMap();
            }
        }
    }

    static class WrongProgressType {
        static class WebPages {
            @External(keep = true)
            URI upload(WebPage page, Progress<String> progress) {
                return URI.create("");
            }
        }
    }

    static class WrongAdmissionType {
        static class WebPages {
            @Check
            void owner(WebPage page, Admission<Secret> admission) {}
        }
    }

    static class Unversioned extends GenericKubernetesResource {}

    abstract static class Unsupported {
        @Desired
        abstract List<HasMetadata> rendered(WebPage page);

        @Desired
        abstract Set<Secret> set(WebPage page);

        @Desired
        abstract Unversioned unversioned(WebPage page);

        @Related
        abstract Secret direct(WebPage page);

        @Related
        abstract Ref<GenericKubernetesResource> generic(WebPage page);

        @Desired(partial = true)
        abstract Ingress partial(WebPage page);

        @Desired(once = true)
        abstract ConfigMap once(WebPage page, @RestartOnChange Secret direct);

        @Desired
        abstract Ingress podless(WebPage page, @RestartOnChange Secret direct);

        @Ready
        abstract boolean ready(WebPage page);
    }

    @Test
    void unsupportedSignaturesSuggestAnAlternative() {
        assertThat(catchThrowableOfType(InvalidOperatorException.class, () -> OperatorPlan.of(Unsupported.class))
                        .errors())
                .containsExactlyInAnyOrder(
                        "Unsupported.rendered returns List<HasMetadata>, from which watches and RBAC rules cannot be derived; list the kinds with @Desired(kinds = …)",
                        "Unsupported.set returns Set; return one kind, such as ConfigMap, an Optional or a List of it",
                        "Unsupported.unversioned: Unversioned has no API version; annotate it with @Group and @Version",
                        "Unsupported.direct does not return a reference; return a Ref, an Optional or a List of Refs, or a Selection",
                        "Unsupported.generic: GenericKubernetesResource has no kind; use an empty subclass of it with @Group and @Version",
                        "Unsupported.partial is partial, so it needs the objects that it changes; take a @Related method that references the Ingress",
                        "Unsupported.once: once applies only to Jobs; to keep a generated value, take the method's previous result",
                        "Unsupported.podless has no pods to restart; move @RestartOnChange to the method that returns the Deployment, StatefulSet, DaemonSet, or Job with once = true",
                        "Unsupported.ready defines readiness; return a boolean, and take the resource and one object, named after its @Desired or @Related method");
    }

    abstract static class TwoRoles {
        @Desired
        @External
        abstract Secret both(WebPage page);
    }

    abstract static class OfAnyKind<R extends HasMetadata> {
        @Desired
        abstract Secret login(R resource);
    }

    static Stream<Arguments> errors() {
        return Stream.of(
                Arguments.of(
                        TwoRoles.class,
                        "TwoRoles.both is annotated with @Desired and @External; write one method for each"),
                Arguments.of(
                        OfAnyKind.class,
                        "OfAnyKind.login takes a HasMetadata first, which is not a kind; take a class with @Group and @Version"),
                Arguments.of(
                        MisspelledParameter.WebPages.class,
                        "WebPages.server: no method named 'htm' provides this parameter; did you mean 'html'?"),
                Arguments.of(
                        DuplicateKind.WebPages.class,
                        "WebPages.server and .worker both return a Deployment; distinguish them with @Desired(\"worker\")"),
                Arguments.of(
                        OptionalUsedAsRequired.WebPages.class,
                        "WebPages.status: 'door' may be absent; declare it as Optional<Ingress>"),
                Arguments.of(
                        DependencyCycle.WebPages.class,
                        "WebPages.a and .b form a dependency cycle; to take a method's objects before it runs, annotate the parameter with @Live"),
                Arguments.of(
                        Schemas.class,
                        "Schemas.database manages an external resource; add a @Cleanup method or set keep = true"),
                Arguments.of(
                        ProgressInDesired.WebPages.class,
                        "WebPages.html takes a Progress; only an @External method runs in the background"),
                Arguments.of(
                        WrongProgressType.WebPages.class,
                        "WebPages.upload reports a different type than it returns; declare Progress<URI>"),
                Arguments.of(
                        WrongAdmissionType.WebPages.class,
                        "WebPages.owner takes a WebPage; declare Admission<WebPage> as its second parameter"));
    }

    @ParameterizedTest
    @MethodSource("errors")
    void reportsErrorWithSuggestedFix(Class<?> operator, String message) {
        assertThat(catchThrowableOfType(InvalidOperatorException.class, () -> OperatorPlan.of(operator)))
                .hasMessage(message);
    }

    @Test
    void suggestsTheParametersCompilerFlag(@TempDir Path directory) throws IOException, ReflectiveOperationException {
        Path source = Files.writeString(directory.resolve("WebPages.java"), """
                import io.fabric8.kubernetes.api.model.*;
                class WebPages {
                    @io.davit.operator.Desired ConfigMap html(Secret secret) { return null; }
                }
                """);
        int failed = ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", "-cp", System.getProperty("java.class.path"), source.toString());
        assertThat(failed).isZero();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {directory.toUri().toURL()})) {
            Class<?> operator = loader.loadClass("WebPages");
            assertThat(catchThrowableOfType(InvalidOperatorException.class, () -> OperatorPlan.of(operator)))
                    .hasMessageContaining("WebPages: no parameter names; compile with -parameters");
        }
    }
}
