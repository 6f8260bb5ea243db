package io.davit.standalone;

import io.davit.generator.build.Generation;
import io.davit.operator.Operator;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.DefaultResourceLoader;

/** One of the {@link Shops} with its generated resources. */
record ShopBuild(Class<?> classes, Path directory) {

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}

    static ShopBuild generate(Class<?> classes, String version, Path temp) throws IOException {
        Path directory = temp.resolve(classes.getSimpleName());
        for (Class<?> type : classes.getDeclaredClasses()) {
            String name = type.getName().replace('.', '/') + ".class";
            Files.createDirectories(directory.resolve(name).getParent());
            Files.write(directory.resolve(name), new ClassPathResource(name).getContentAsByteArray());
        }
        Files.writeString(
                Files.createDirectories(directory.resolve("chart/files/rbac")).resolve("aggregated.yaml"),
                "view: [databases.example.com]\nadmin: [databases.example.com]\n");
        Generation.run(
                Map.of(
                        "classes",
                        directory.toString(),
                        "definitions",
                        directory.resolve("META-INF/fabric8").toString(),
                        "additions",
                        directory.resolve("chart").toString(),
                        "name",
                        "shop",
                        "version",
                        version),
                warning -> {});
        return new ShopBuild(classes, directory);
    }

    /** @param beans further singletons, which the application does not close */
    RunningShop start(List<Object> beans, String... arguments) throws IOException {
        URLClassLoader loader = new URLClassLoader(
                new URL[] {directory.toUri().toURL()}, getClass().getClassLoader());
        return new RunningShop(new SpringApplicationBuilder(new DefaultResourceLoader(loader), Application.class)
                .sources(Stream.of(classes.getDeclaredClasses())
                        .filter(type -> type.isAnnotationPresent(Operator.class)
                                || type.isAnnotationPresent(Configuration.class))
                        .toArray(Class<?>[]::new))
                .initializers(context -> beans.forEach(bean -> context.getBeanFactory()
                        .registerSingleton(bean.getClass().getName(), bean)))
                .registerShutdownHook(false)
                .run(Stream.concat(
                                Stream.of(
                                        "--spring.main.banner-mode=off",
                                        "--spring.main.web-application-type=none",
                                        "--davit.server.port=0",
                                        "--davit.server.data=" + Files.createTempDirectory(directory, "data")),
                                Stream.of(arguments))
                        .toArray(String[]::new)));
    }
}
