package io.davit.webhook;

import io.davit.generator.build.Generation;
import io.davit.port.FreePort;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.FileSystemUtils;

/**
 * An application that is installed from its generated manifests, and has only their permissions. This JVM stands in for
 * the Deployment, and the test installs the CRDs. Only a test of a process outside the cluster uses the administrator.
 */
public record GeneratedInstallation(ApiServer server, String namespace, String name, List<Class<?>> beans) {

    @EnableAutoConfiguration
    static class Application {}

    /** Installs {@code harbour} in the namespace {@code default}. */
    public static GeneratedInstallation of(ApiServer server, Class<?>... beans) {
        return of(server, "default", "harbour", beans);
    }

    public static GeneratedInstallation of(ApiServer server, String namespace, String name, Class<?>... beans) {
        GeneratedInstallation installation = new GeneratedInstallation(server, namespace, name, List.of(beans));
        try {
            Path directory = Files.createTempDirectory("installation");
            try {
                installation.install(directory);
            } finally {
                FileSystemUtils.deleteRecursively(directory);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return installation;
    }

    private void install(Path directory) throws IOException {
        copyClasses(directory, beans.toArray(Class<?>[]::new));
        Generation.run(
                Map.of(
                        "classes",
                        directory + "/classes",
                        "manifests",
                        directory + "/manifests",
                        "namespace",
                        namespace,
                        "name",
                        name),
                warning -> {});
        server.createNamespaceIfAbsent(namespace);
        KubernetesClient client = server.client();
        try (InputStream manifests = Files.newInputStream(directory.resolve("manifests/operator.yaml"))) {
            for (HasMetadata object : client.load(manifests).items()) {
                if (!List.of("Deployment", "Service").contains(object.getKind())) {
                    client.resource(object).serverSideApply();
                }
            }
        }
        client.resource("""
                apiVersion: v1
                kind: Service
                metadata: {name: %s, namespace: %s}
                spec: {type: ExternalName, externalName: localhost}
                """.formatted(service(), namespace)).serverSideApply();
    }

    /** Copies class files to the folder {@code classes}, so that the generator finds no others. */
    public static void copyClasses(Path directory, Class<?>... classes) throws IOException {
        for (Class<?> type : classes) {
            String file = type.getName().replace('.', '/') + ".class";
            Path copy = directory.resolve("classes").resolve(file);
            Files.createDirectories(copy.getParent());
            Files.copy(Path.of("target/test-classes", file), copy);
        }
    }

    /** Runs only some beans, if the generator needs more. */
    public GeneratedInstallation withBeans(Class<?>... running) {
        return new GeneratedInstallation(server, namespace, name, List.of(running));
    }

    public String service() {
        return name + "-webhook";
    }

    /** Returns the name of the webhook configurations. */
    public String configurationName() {
        return namespace + "-" + name;
    }

    /** Returns a client of the service account, which is closed with the server. */
    public KubernetesClient newClient() {
        return server.newClient(config());
    }

    private Config config() {
        return server.configOfServiceAccount(namespace, name);
    }

    public ConfigurableApplicationContext start() {
        return application().run();
    }

    public SpringApplicationBuilder application() {
        int port = FreePort.next();
        return new SpringApplicationBuilder(Application.class)
                .sources(beans.toArray(Class<?>[]::new))
                .web(WebApplicationType.NONE)
                .properties(
                        "spring.application.name=" + name,
                        "davit.webhook.name=" + configurationName(),
                        "davit.webhook.service=" + service(),
                        "davit.webhook.port=" + port,
                        "davit.webhook.service-port=" + port,
                        "davit.webhook.start-timeout=60s")
                .initializers(context -> context.getBeanFactory().registerSingleton("config", config()));
    }
}
