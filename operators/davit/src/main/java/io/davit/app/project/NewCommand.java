package io.davit.app.project;

import io.davit.apiserver.files.DataDirectory;
import io.davit.app.cli.CommandException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code davit new}: creates a project with a working operator. */
@Command(
        name = "new",
        description = "Creates a Spring Boot project with a sample WebPage operator and its test.",
        footer = {"", "For example: davit new web-pages --group example.com"},
        mixinStandardHelpOptions = true)
public final class NewCommand implements Callable<Integer> {

    @Parameters(paramLabel = "DIR", description = "A new or empty directory, whose name becomes the project name.")
    private Path directory = Path.of("");

    @Option(
            names = "--group",
            paramLabel = "GROUP",
            description = "The API group of the project's custom resources (default: example.com).")
    private String group = "example.com";

    @Option(
            names = "--package",
            paramLabel = "PACKAGE",
            description =
                    "The Java package (default: the reversed group plus the project name, such as com.example.webpages).")
    private @Nullable String packageName;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        Path place = directory.toAbsolutePath().normalize();
        ProjectNames names = names(place);
        write(names, place);
        PrintWriter out = spec.commandLine().getOut();
        out.println("Created project " + names.project() + ". Next steps:");
        out.println();
        InstalledPackages.installation()
                .ifPresent(install -> out.println("  " + install + "  # once: this version of Davit is not published"));
        out.println("  cd " + directory);
        out.println("  ./mvnw test");
        out.println("  ./mvnw spring-boot:run");
        out.flush();
        return ExitCode.OK;
    }

    private ProjectNames names(Path place) {
        try {
            return ProjectNames.of(String.valueOf(place.getFileName()), group, packageName);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
        }
    }

    private void write(ProjectNames names, Path place) {
        try {
            if (Files.exists(place) && !Files.isDirectory(place)) {
                throw new CommandException(directory + " is a file: choose a new directory");
            }
            Optional<String> obstacle = ProjectTemplate.obstacle(place);
            if (obstacle.isPresent()) {
                throw new CommandException(
                        directory + " is not empty (it has " + obstacle.get() + "): choose a new or empty directory");
            }
            new ProjectTemplate(names).writeTo(place);
        } catch (IOException e) {
            throw new CommandException("cannot write the project: " + DataDirectory.describe(e), e);
        }
    }
}
