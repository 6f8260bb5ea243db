package io.davit.admission.library;

import io.davit.admission.manifest.Manifest;
import io.davit.admission.manifest.Manifests;
import io.davit.admission.manifest.UnreadableManifestException;
import io.davit.admission.verdict.Action;
import io.davit.admission.verdict.PolicyObjects;
import io.davit.admission.verdict.PolicyResources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Policies with test examples.
 *
 * @param manifests the policies, bindings, parameters, and the CRDs that the examples need
 * @param goodExamples objects that pass all the policies
 * @param badExamples objects that each violate at least one policy
 * @param expectedObjects what the mutating policies make of good objects
 */
public record PolicyTestSuite(
        String name,
        List<Manifest> manifests,
        List<Manifest> goodExamples,
        List<Manifest> badExamples,
        List<Manifest> expectedObjects) {

    private static final String GOOD_FILE_PREFIX = "good";
    private static final String BAD_FILE_PREFIX = "bad";
    private static final String EXPECTED_FILE_PREFIX = "expected";

    /** Reads the objects in a file or directory tree, excluding examples. */
    public static List<Manifest> readWithoutExamples(Path path) {
        return Manifests.read(path).stream()
                .filter(each ->
                        !Files.isDirectory(path) || PolicyObjects.isPolicyOrBinding(each.kind()) || !isExample(each))
                .toList();
    }

    private static boolean isExample(Manifest manifest) {
        String name = Path.of(manifest.file()).getFileName().toString();
        return name.startsWith(GOOD_FILE_PREFIX)
                || name.startsWith(BAD_FILE_PREFIX)
                || name.startsWith(EXPECTED_FILE_PREFIX);
    }

    /**
     * Finds one test per directory that has files named {@code good*} or {@code bad*}. The other files in that
     * directory are the policies.
     *
     * @throws UnreadableManifestException if there are none
     */
    public static List<PolicyTestSuite> findAll(Path directory) {
        try (Stream<Path> found = Files.walk(directory, FileVisitOption.FOLLOW_LINKS)) {
            List<PolicyTestSuite> all = new ArrayList<>();
            for (Path each : found.filter(Files::isDirectory).sorted().toList()) {
                PolicyTestSuite policy = read(each);
                if (!policy.goodExamples.isEmpty()
                        || !policy.badExamples.isEmpty()
                        || !policy.expectedObjects.isEmpty()) {
                    all.add(policy);
                }
            }
            if (all.isEmpty()) {
                throw new UnreadableManifestException(
                        directory.toString(),
                        "has no examples: add objects in good.yaml and bad.yaml next to a policy");
            }
            return all;
        } catch (NoSuchFileException e) {
            throw new UnreadableManifestException(directory.toString(), "does not exist");
        } catch (IOException | UncheckedIOException e) {
            throw new UnreadableManifestException(directory.toString(), "cannot be read: " + e.getMessage());
        }
    }

    private static PolicyTestSuite read(Path directory) throws IOException {
        List<Manifest> manifests = new ArrayList<>();
        List<Manifest> good = new ArrayList<>();
        List<Manifest> bad = new ArrayList<>();
        List<Manifest> expected = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.filter(Manifests::isManifestFile)
                    .filter(each -> !Files.isDirectory(each))
                    .sorted()
                    .toList()) {
                String name = file.getFileName().toString();
                List<Manifest> into =
                        name.startsWith(GOOD_FILE_PREFIX) ? good : name.startsWith(BAD_FILE_PREFIX) ? bad : manifests;
                (name.startsWith(EXPECTED_FILE_PREFIX) ? expected : into)
                        .addAll(Manifests.read(file.toString(), Files.readAllBytes(file)));
            }
        }
        return new PolicyTestSuite(
                directory.toString(), PolicyResources.expand(manifests, Action.Deny), good, bad, expected);
    }
}
