package io.davit.etcd.application;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;

/** The Spring Boot application of the etcd snapshot operator. */
@SpringBootApplication(proxyBeanMethods = false)
public class EtcdSnapshotApplication {

    public static void main(String... arguments) {
        builder().run(arguments);
    }

    static SpringApplicationBuilder builder() {
        return new SpringApplicationBuilder(EtcdSnapshotApplication.class)
                .properties(
                        "spring.application.name=davit-etcd-snapshot",
                        "spring.main.banner-mode=off",
                        "server.port=8081",
                        "davit.management-server.enabled=true")
                // The Azure SDK logs failed requests, whose URL may contain a SAS token. Conditions report them.
                .properties("logging.level.com.azure=off", "logging.level.com.microsoft.aad=off");
    }
}
