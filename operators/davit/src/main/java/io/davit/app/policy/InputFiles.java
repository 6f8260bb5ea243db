package io.davit.app.policy;

import io.davit.admission.manifest.Documents;
import io.davit.admission.manifest.ManifestTreeReader;
import io.davit.app.cli.CommandException;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.List;
import java.util.regex.PatternSyntaxException;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that select a command's manifests. */
final class InputFiles {

    private static final String STANDARD_INPUT = "-";

    @Parameters(
            arity = "1..*",
            paramLabel = "FILE",
            description = "Manifest files, directories, or - for standard input.")
    private List<String> paths = List.of();

    @Option(
            names = "--exclude",
            paramLabel = "GLOB",
            description =
                    "Omits the files and directories whose path ends with the pattern, such as .github or 'values*.yaml'.")
    private List<String> excludePatterns = List.of();

    Documents read() throws IOException {
        List<PathMatcher> matchers =
                excludePatterns.stream().map(InputFiles::globMatcher).toList();
        Documents documents = ManifestTreeReader.read(
                paths.stream()
                        .filter(each -> !each.equals(STANDARD_INPUT))
                        .map(Path::of)
                        .toList(),
                path -> matchers.stream().anyMatch(each -> each.matches(path.normalize())));
        if (paths.contains(STANDARD_INPUT)) {
            documents.addAll(Documents.parse("stdin", System.in.readAllBytes()));
        }
        return documents;
    }

    private static PathMatcher globMatcher(String glob) {
        try {
            return FileSystems.getDefault().getPathMatcher("glob:{,**/}" + glob.replaceAll("^\\./|/$", ""));
        } catch (PatternSyntaxException e) {
            throw new CommandException("--exclude " + glob + " is not a valid pattern: " + e.getDescription(), e);
        }
    }

    @Override
    public String toString() {
        return String.join(", ", paths);
    }
}
