package io.davit.app.project;

import io.davit.apiserver.files.DataDirectory;
import io.davit.app.cli.CommandException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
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
        description =
                "Creates a Spring Boot project with an operator and its test: a WebPage sample, or one for an existing CRD.",
        footer = {"", "For example: davit new web-pages --group example.com"},
        mixinStandardHelpOptions = true)
public final class NewCommand implements Callable<Integer> {

    @Parameters(paramLabel = "DIR", description = "A new or empty directory, whose name becomes the project name.")
    private Path directory = Path.of("");

    @Option(
            names = "--group",
            paramLabel = "GROUP",
            description = "The API group of the project's custom resources (default: example.com).")
    private @Nullable String group;

    @Option(
            names = "--package",
            paramLabel = "PACKAGE",
            description =
                    "The Java package (default: the reversed group plus the project name, such as com.example.webpages).")
    private @Nullable String packageName;

    @Option(
            names = "--crd",
            paramLabel = "FILE",
            description = "A file with existing CRDs. The build generates classes from them, and ships them unchanged.")
    private @Nullable Path crdFile;

    @Option(names = "--gradle", description = "Builds with Gradle instead of Maven.")
    private boolean gradle;

    @Option(names = "--kotlin", description = "Writes the sources in Kotlin instead of Java.")
    private boolean kotlin;

    @Option(
            names = "--standalone",
            description = "Creates an application that is its own API server, and needs no cluster.")
    private boolean standalone;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        Path target = directory.toAbsolutePath().normalize();
        if (crdFile != null && group != null) {
            throw new ParameterException(
                    spec.commandLine(), "--group cannot be combined with --crd, which defines the group");
        }
        Optional<BundledLibraries> libraries = BundledLibraries.find(Instant.now());
        ProjectVariant variant = new ProjectVariant(
                gradle,
                kotlin,
                standalone,
                crdFile == null ? List.of() : ExistingCrd.read(crdFile),
                libraries.isPresent());
        ProjectNames names = projectNames(target, variant.crds());
        writeProject(new ProjectTemplate(names, variant), libraries, target);
        PrintWriter out = spec.commandLine().getOut();
        out.println("Created project " + names.project() + ". Next steps:");
        out.println();
        out.println("  cd " + (directory.toString().contains(" ") ? "\"" + directory + "\"" : directory));
        variant.nextStepCommands(target.getFileSystem().getSeparator()).forEach(command -> out.println("  " + command));
        out.flush();
        return ExitCode.OK;
    }

    private ProjectNames projectNames(Path target, List<ExistingCrd> crds) {
        String project = String.valueOf(target.getFileName());
        try {
            return ProjectNames.of(
                    project,
                    group == null ? "example.com" : group,
                    packageName != null || crds.isEmpty()
                            ? packageName
                            : ProjectNames.defaultPackage(
                                    project, crds.getFirst().group()));
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
        }
    }

    private void writeProject(ProjectTemplate template, Optional<BundledLibraries> libraries, Path target) {
        try {
            if (Files.exists(target) && !Files.isDirectory(target)) {
                throw new CommandException(directory + " is a file: choose a new directory");
            }
            Optional<String> blocker = ProjectTemplate.findConflictingEntry(target);
            if (blocker.isPresent()) {
                throw new CommandException(
                        directory + " is not empty (it has " + blocker.get() + "): choose a new or empty directory");
            }
            template.writeTo(target);
            if (crdFile != null) {
                Path sources = Files.createDirectories(target.resolve("src/main/api"));
                Files.copy(
                        crdFile,
                        sources.resolve(
                                String.valueOf(crdFile.getFileName()).replaceFirst("(\\.(ya?ml|json))?$", ".yaml")));
            }
            if (libraries.isPresent()) {
                libraries.get().writeTo(target.resolve(".davit/repository"), gradle);
            }
        } catch (IOException e) {
            throw new CommandException("cannot write the project: " + DataDirectory.describeError(e), e);
        }
    }
}
