package io.davit.e2e.versions;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.Checkout;
import io.davit.e2e.RunningCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * A build of the versions sample, after the steps that the guide gives for a release.
 *
 * @param number 0 has only v1, 1 serves v2, 2 stores it, and 3 removes v1
 */
record SampleRelease(int number, Path directory) {
    private static final Path SAMPLES = Checkout.ROOT.resolve("src-docs/samples/src/main/java/com/example");
    private static final String JAVA = "\"$JAVA_HOME/bin/java\" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xms200m -cp ";
    private static final String APPLICATION = """
            package com.example;

            @org.springframework.boot.autoconfigure.SpringBootApplication
            public class Application {
                public static void main(String[] arguments) throws InterruptedException {
                    org.springframework.boot.SpringApplication.run(Application.class, arguments);
                    System.out.println("running");
                    Thread.currentThread().join();
                }
            }
            """;

    String storageVersion() {
        return number < 2 ? "v1" : "v2";
    }

    List<String> servedVersions() {
        return number == 1 || number == 2 ? List.of("v1", "v2") : List.of(storageVersion());
    }

    Path manifest(String name) {
        return directory.resolve("manifests").resolve(name);
    }

    SampleRelease build() throws IOException, InterruptedException {
        Path classes = Files.createDirectories(directory.resolve("classes"));
        List<String> arguments =
                new ArrayList<>(List.of("-parameters", "-proc:none", "-cp", classPath(), "-d", classes.toString()));
        for (Map.Entry<String, String> source : sources().entrySet()) {
            arguments.add(Files.writeString(directory.resolve(source.getKey() + ".java"), source.getValue())
                    .toString());
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
        String generator = classPath("schema", "cel", "kinds") + ":"
                + Checkout.ROOT.resolve("framework/sdk/generator/target/classes");
        Checkout.newTerminal()
                .run(JAVA
                        + quote(generator)
                        + " io.davit.generator.build.GeneratorMain name=cron namespace=operator strictEmbeddedTypes=true classes=%s definitions=%s manifests=%s"
                                .formatted(
                                        quote(classes),
                                        quote(classes.resolve("META-INF/fabric8")),
                                        quote(manifest(""))));
        return this;
    }

    private Map<String, String> sources() throws IOException {
        String v1 = Files.readString(SAMPLES.resolve("cronjob/CronJob.java"));
        String v2 = Files.readString(SAMPLES.resolve("versions/CronJobV2.java"));
        String operator = Files.readString(SAMPLES.resolve("cronjob/CronJobs.java"));
        if (number >= 2) {
            v1 = v1.replace("@Version(\"v1\")", "@Version(value = \"v1\", storage = false, deprecated = true)");
            v2 = v2.replace(", storage = false", "");
            operator = operator.replace("CronJob cron", "com.example.versions.CronJobV2 cron")
                    .replace(".schedule()", ".schedule().toString()")
                    .replace("startingDeadlineSeconds", "maxDelaySeconds");
        }
        if (number == 3) {
            // Only the nested types remain, which v2 shares.
            v1 = v1.replaceFirst("(?s)@Group.*?implements Namespaced", "public class CronJob");
        }
        Map<String, String> sources =
                new HashMap<>(Map.of("Application", APPLICATION, "CronJob", v1, "CronJobs", operator));
        if (number > 0) {
            sources.put("CronJobV2", v2);
        }
        if (servedVersions().size() > 1) {
            sources.put("CronJobVersions", Files.readString(SAMPLES.resolve("versions/CronJobVersions.java")));
        }
        return sources;
    }

    /** Starts the operator, which prints {@code running} when its webhooks are registered. */
    RunningCommand start(Path kubeconfig) throws IOException {
        return Checkout.newTerminal()
                .start("exec " + JAVA + quote(classPath())
                        + " com.example.Application --spring.main.web-application-type=none"
                        + " --spring.application.name=cron --davit.webhook.start-timeout=4m --davit.operator.kubeconfig="
                        + quote(kubeconfig));
    }

    private String classPath(String... moreModules) throws IOException {
        List<String> modules = Stream.concat(
                        Stream.of("operator", "annotations", "model", "pki", "webhook"), Stream.of(moreModules))
                .map(name -> "davit-%s-%s.jar".formatted(name, Checkout.VERSION))
                .toList();
        try (Stream<Path> jars = Files.list(Checkout.ROOT.resolve("operators/davit/target/davit/lib"))) {
            return jars.filter(jar -> !jar.getFileName().toString().startsWith("davit-")
                            || modules.contains(jar.getFileName().toString()))
                    .map(Path::toString)
                    .collect(Collectors.joining(":", directory.resolve("classes") + ":", ""));
        }
    }
}
