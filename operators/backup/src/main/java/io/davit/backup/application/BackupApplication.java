package io.davit.backup.application;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;

/** The Spring Boot application of the backup operator. */
@SpringBootApplication(proxyBeanMethods = false)
public class BackupApplication {

    public static void main(String... arguments) {
        builder().run(arguments);
    }

    static SpringApplicationBuilder builder() {
        return new SpringApplicationBuilder(BackupApplication.class)
                .properties(
                        "spring.application.name=davit-backup",
                        "spring.main.banner-mode=off",
                        "server.port=8081",
                        "davit.management-server.enabled=true")
                // It logs a stack trace if an exec session ends during a write. RunningCommand reports real failures.
                .properties("logging.level.io.fabric8.kubernetes.client.vertx.VertxWebSocket=off")
                // The Azure SDK logs failed requests, whose URL may contain a SAS token. Conditions report them.
                .properties("logging.level.com.azure=off", "logging.level.com.microsoft.aad=off");
    }
}
