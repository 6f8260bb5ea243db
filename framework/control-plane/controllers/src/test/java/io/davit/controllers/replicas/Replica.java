package io.davit.controllers.replicas;

import io.davit.controllers.accounts.ServiceAccountController;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.port.TcpProxy;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;

/** One replica: an annotated operator and a controller. */
record Replica(Process process, TcpProxy proxy) {

    static final String LEASE_NAME = "lamps";

    @Operator
    static class Lamps {

        /** Tells who wrote it, so that each leader writes it anew. */
        @Desired
        ConfigMap light(Lamp lamp) {
            return new ConfigMapBuilder()
                    .addToData("colour", lamp.getSpec().colour())
                    .addToData("writer", System.getenv("HOSTNAME"))
                    .build();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}

    /** What the process runs. */
    static final class Main {

        public static void main(String[] arguments) {
            new SpringApplicationBuilder(Application.class)
                    .web(WebApplicationType.NONE)
                    .initializers(context -> {
                        GenericApplicationContext beans = (GenericApplicationContext) context;
                        beans.registerBean(Lamps.class);
                        beans.registerBean(ServiceAccountController.class);
                    })
                    .run(arguments);
        }
    }

    static Replica start(String name, Path kubeconfig, TcpProxy proxy, Path log) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
        command.addAll(List.of(
                "--davit.operator.kubeconfig=" + kubeconfig,
                "--davit.operator.leader-election.enabled=true",
                "--davit.operator.leader-election.lease-name=" + LEASE_NAME,
                "--davit.operator.leader-election.lease-duration=4s",
                "--davit.operator.leader-election.renew-deadline=2500ms",
                "--davit.operator.leader-election.retry-period=250ms"));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("HOSTNAME", name);
        File output = log.toFile();
        return new Replica(
                builder.redirectErrorStream(true).redirectOutput(output).start(), proxy);
    }

    /** Sends a signal, such as {@code STOP}. */
    void sendSignal(String signal) throws IOException, InterruptedException {
        Process kill = new ProcessBuilder("kill", "-" + signal, Long.toString(process.pid())).start();
        if (!kill.waitFor(5, TimeUnit.SECONDS) || kill.exitValue() != 0) {
            throw new IOException("kill -" + signal + " did not work");
        }
    }
}
