package io.davit.console.starter;

import io.davit.generator.build.Generation;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Stalled;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.security.authentication.ReactiveAuthenticationManager;
import org.springframework.security.authentication.UserDetailsRepositoryReactiveAuthenticationManager;
import org.springframework.security.core.userdetails.MapReactiveUserDetailsService;
import org.springframework.security.core.userdetails.User;

/** A standalone application from which teams order databases. It has no code for the console. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
class Shop {

    @Group("example.com")
    @Version("v1")
    public static class Database extends CustomResource<Spec, DatabaseStatus> implements Namespaced {}

    public record Spec(int size) {}

    public record DatabaseStatus(List<Condition> conditions) {}

    @Operator
    static class Databases {

        @Desired
        ConfigMap settings(Database database) {
            if (database.getSpec().size() > 100) {
                throw new Stalled("NoCapacity", "no server has more than 100 GB free");
            }
            return new ConfigMapBuilder().addToData("host", "db").build();
        }
    }

    @Bean
    ReactiveAuthenticationManager members() {
        return new UserDetailsRepositoryReactiveAuthenticationManager(
                new MapReactiveUserDetailsService(User.withUsername("grete")
                        .password("{noop}sésame")
                        .roles("BLUE")
                        .build()));
    }

    /** Generates the CRD and the chart as a build would, and starts the application. */
    static ConfigurableApplicationContext start(Path directory) throws IOException {
        Path classes = directory.resolve("classes");
        for (Class<?> type : Shop.class.getDeclaredClasses()) {
            String name = type.getName().replace('.', '/') + ".class";
            Files.createDirectories(classes.resolve(name).getParent());
            Files.write(classes.resolve(name), new ClassPathResource(name).getContentAsByteArray());
        }
        Generation.run(
                Map.of(
                        "classes",
                        classes.toString(),
                        "definitions",
                        classes.resolve("META-INF/fabric8").toString(),
                        "name",
                        "shop",
                        "version",
                        "1.0.0"),
                warning -> {});
        URLClassLoader loader = new URLClassLoader(new URL[] {classes.toUri().toURL()}, Shop.class.getClassLoader());
        return new SpringApplicationBuilder(new DefaultResourceLoader(loader), Shop.class, Databases.class)
                .registerShutdownHook(false)
                .run(
                        "--spring.main.banner-mode=off",
                        "--spring.main.web-application-type=none",
                        "--davit.server.port=0",
                        "--davit.server.authentication-manager.bean-name=members",
                        "--davit.server.data=" + directory.resolve("data"));
    }
}
