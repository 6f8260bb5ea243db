package io.davit.webhook.boot;

import io.davit.generator.build.Generation;
import io.davit.port.FreePort;
import io.davit.webhook.ApiServer;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/** An application that is installed in {@code default} from its generated manifests, and has only their permissions. */
record GeneratedInstallation(ApiServer server, List<Class<?>> beans) {

    /** Applies the manifests. This JVM stands in for the Deployment, and the test installs the CRDs. */
    static GeneratedInstallation of(ApiServer server, Path directory, Class<?>... beans) throws IOException {
        copyClasses(directory, beans);
        Generation.run(
                Map.of(
                        "classes",
                        directory + "/classes",
                        "manifests",
                        directory + "/manifests",
                        "namespace",
                        "default",
                        "name",
                        "harbour"),
                warning -> {});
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
                metadata: {name: harbour-webhook, namespace: default}
                spec: {type: ExternalName, externalName: localhost}
                """).create();
        return new GeneratedInstallation(server, List.of(beans));
    }

    /** Copies class files to the folder {@code classes}, so that the generator finds no others. */
    static void copyClasses(Path directory, Class<?>... classes) throws IOException {
        for (Class<?> type : classes) {
            String file = type.getName().replace('.', '/') + ".class";
            Path copy = directory.resolve("classes").resolve(file);
            Files.createDirectories(copy.getParent());
            Files.copy(Path.of("target/test-classes", file), copy);
        }
    }

    ConfigurableApplicationContext start() {
        int port = FreePort.next();
        Config config = new ConfigBuilder(server.config())
                .withImpersonateUsername("system:serviceaccount:default:harbour")
                .build();
        return new SpringApplicationBuilder(ApplicationTest.Application.class)
                .web(WebApplicationType.NONE)
                .properties(
                        "spring.application.name=harbour",
                        "davit.webhook.name=default-harbour",
                        "davit.webhook.service=harbour-webhook",
                        "davit.webhook.port=" + port,
                        "davit.webhook.service-port=" + port,
                        "davit.webhook.start-timeout=60s")
                .initializers(context -> {
                    GenericApplicationContext beanFactory = (GenericApplicationContext) context;
                    beanFactory.registerBean(Config.class, () -> config);
                    beans.forEach(beanFactory::registerBean);
                })
                .run();
    }
}
