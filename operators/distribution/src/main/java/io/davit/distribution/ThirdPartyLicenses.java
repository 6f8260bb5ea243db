package io.davit.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Gathers the licenses and notices of the libraries in an executable jar. Fails if a library has no accepted license, or if a
 * required notice is neither in its jar nor in {@code licenses/notices.txt}.
 */
public final class ThirdPartyLicenses {

    /** Licenses whose text is Davit's own LICENSE, or that require no attribution. */
    private static final List<String> LICENSES_WITHOUT_NOTICE =
            List.of("Apache-2.0", "Apache 2 License", "MIT-0", "CC0-1.0", "Public Domain");

    private static final List<String> LICENSES_REQUIRING_NOTICE =
            List.of("MIT", "BSD-2-Clause", "BSD-3-Clause", "Bouncy Castle Licence", "Go License", "EPL-2.0");

    private static final Pattern LICENSE_FILE_PATTERN =
            Pattern.compile("(?i)about\\.html|.*(licen[sc]e|notice|copying)([^/.]*|[^/]*\\.(txt|md))");

    private ThirdPartyLicenses() {}

    /** Takes the checkout, the version, the output directory, and comma-separated image names, which become subdirectories. */
    public static void main(String... arguments) throws IOException {
        Path checkout = Path.of(arguments[0]);
        for (Map.Entry<String, String> module : ImageBuildConfig.MODULE_BY_IMAGE.entrySet()) {
            String name = module.getKey();
            if (!List.of(arguments[3].split(",")).contains(name)) {
                continue;
            }
            Path built = checkout.resolve(module.getValue()).resolve("target");
            String jar = name.equals("davit")
                    ? "davit-application-" + arguments[1] + "-executable.jar"
                    : name + "-" + arguments[1] + "-application.jar";
            Path output = Files.createDirectories(Path.of(arguments[2], name));
            for (String file : List.of("LICENSE", "NOTICE")) {
                Files.copy(checkout.resolve(file), output.resolve(file), REPLACE_EXISTING);
            }
            Files.writeString(
                    output.resolve("THIRD-PARTY-LICENSES.txt"),
                    generateReport(built.resolve("bom.json"), built.resolve(jar)));
        }
    }

    /** Returns a list of the libraries in a CycloneDX SBOM that the jar contains, followed by each distinct text once. */
    static String generateReport(Path sbom, Path jar) throws IOException {
        StringBuilder report = new StringBuilder("""
                This package contains the following Java libraries. If a library offers several licenses,
                Davit uses it under the one shown. The Apache License, Version 2.0, is in the file LICENSE.

                """);
        Map<String, Set<String>> librariesByText = new LinkedHashMap<>();
        try (ZipFile application = new ZipFile(jar.toFile())) {
            for (Library library : parseLibraries(sbom)) {
                List<? extends ZipEntry> jars =
                        application.stream().filter(library::matchesJar).toList();
                if (jars.isEmpty()) {
                    continue;
                }
                String license = library.acceptedLicense();
                List<String> texts = readBundledNotices(library.group());
                for (ZipEntry entry : jars) {
                    texts.addAll(readEmbeddedLicenses(application, entry));
                }
                if (texts.isEmpty() && LICENSES_REQUIRING_NOTICE.contains(license)) {
                    throw new IllegalStateException(
                            "%s (%s) has no license file: add its notice to licenses/notices.txt"
                                    .formatted(library.coordinates(), license));
                }
                report.append(library.coordinates() + " (" + license + ")\n");
                texts.forEach(text -> librariesByText
                        .computeIfAbsent(text, _ -> new TreeSet<>())
                        .add(library.coordinates()));
            }
        }
        librariesByText.forEach((text, libraries) -> report.append(
                String.join("\n", "", "=".repeat(80), String.join("\n", libraries), "-".repeat(80), text, "")));
        return report.toString();
    }

    private static List<Library> parseLibraries(Path sbom) {
        return JsonMapper.shared()
                .readTree(sbom)
                .required("components")
                .valueStream()
                .map(Library::of)
                .filter(library -> !library.group().equals("io.davit"))
                .distinct()
                .sorted(Comparator.comparing(Library::coordinates))
                .toList();
    }

    private static List<String> readEmbeddedLicenses(ZipFile application, ZipEntry jar) throws IOException {
        List<String> texts = new ArrayList<>();
        // A ZipInputStream would inflate every entry.
        Path copy = Files.createTempFile("library", ".jar");
        Files.copy(application.getInputStream(jar), copy, REPLACE_EXISTING);
        try (ZipFile library = new ZipFile(copy.toFile(), ZipFile.OPEN_READ | ZipFile.OPEN_DELETE)) {
            for (ZipEntry entry : library.stream().toList()) {
                if (!entry.getName().endsWith(".class")
                        && LICENSE_FILE_PATTERN.matcher(entry.getName()).matches()) {
                    texts.add(readText(library.getInputStream(entry)));
                }
            }
        }
        return texts;
    }

    private static List<String> readBundledNotices(String group) throws IOException {
        List<String> texts = new ArrayList<>();
        for (String line : readLicense("notices").lines().toList()) {
            String[] columns = line.split(" \\| ", 3);
            if (columns[0].equals(group)) {
                texts.add(columns[2] + "\n\n" + readLicense(columns[1]));
            }
        }
        return texts;
    }

    private static String readLicense(String name) throws IOException {
        String path = "licenses/" + name + ".txt";
        try (InputStream in = Objects.requireNonNull(ThirdPartyLicenses.class.getResourceAsStream(path), path)) {
            return readText(in);
        }
    }

    private static String readText(InputStream in) throws IOException {
        return new String(in.readAllBytes(), UTF_8).replace("\r\n", "\n").strip();
    }

    private record Library(String group, String name, String version, List<String> licenses) {

        static Library of(JsonNode component) {
            return new Library(
                    component.required("group").asString(),
                    component.required("name").asString(),
                    component.required("version").asString(),
                    Stream.of("id", "name", "expression")
                            .flatMap(field -> component.path("licenses").findValues(field).stream())
                            .map(JsonNode::asString)
                            .toList());
        }

        String coordinates() {
            return group + ":" + name + ":" + version;
        }

        /** Matches the library's jar, with any classifier. */
        boolean matchesJar(ZipEntry entry) {
            return entry.getName().startsWith("BOOT-INF/lib/" + name + "-" + version);
        }

        /** Maven defines the licenses of a POM as alternatives. */
        String acceptedLicense() {
            return Stream.concat(LICENSES_WITHOUT_NOTICE.stream(), LICENSES_REQUIRING_NOTICE.stream())
                    .filter(licenses::contains)
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException(
                            "%s has no accepted license among %s: replace the library, or accept one in ThirdPartyLicenses"
                                    .formatted(coordinates(), licenses)));
        }
    }
}
