package io.davit.app.jvm;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds command lines for child processes that use the same JVM, flags and class path as this one. */
public final class JvmCommandLine {

    /** The launcher that runs a main class from the executable jar. */
    private static final String LAUNCHER_CLASS = "org.springframework.boot.loader.launch.PropertiesLauncher";

    private static final String LOADER_MAIN_FLAG = "-Dloader.main=";

    /** Named here, since the main class depends on every command. */
    private static final String DAVIT_MAIN_CLASS = "io.davit.app.Davit";

    private JvmCommandLine() {}

    public static List<String> forDavit() {
        return withCurrentJvmFlags(javaCommand(DAVIT_MAIN_CLASS));
    }

    /** Returns the command that runs a main class. Insert additional JVM flags after the first element. */
    public static List<String> forMainClass(Class<?> main) {
        return withCurrentJvmFlags(forMainClassWithoutFlags(main));
    }

    private static List<String> withCurrentJvmFlags(List<String> command) {
        command.addAll(
                1,
                ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                        .filter(flag -> !flag.startsWith(LOADER_MAIN_FLAG))
                        .toList());
        return command;
    }

    /** Like {@link #forMainClass}, but without this JVM's flags. For small programs. */
    public static List<String> forMainClassWithoutFlags(Class<?> main) {
        return javaCommand(main.getName());
    }

    private static List<String> javaCommand(String main) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-cp", classPath()));
        command.addAll(isExecutableJar() ? List.of(LOADER_MAIN_FLAG + main, LAUNCHER_CLASS) : List.of(main));
        return command;
    }

    /** Returns the modification time of the first class path entry. */
    public static FileTime buildTime() throws IOException {
        return Files.getLastModifiedTime(Path.of(classPath().split(File.pathSeparator, 2)[0]));
    }

    static boolean isExecutableJar() {
        return JvmCommandLine.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString()
                .contains("nested:");
    }

    private static String classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
    }
}
