package io.davit.app.project;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathNodes;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/**
 * Writes Davit's libraries as a Maven repository, for projects that use an unpublished version. They are the jars on this
 * application's class path, and those in its {@code /libraries} resources.
 *
 * <p>A project that contains them also builds in CI, and for a user who has only the jar or the Debian package.
 *
 * @see <a href="https://maven.apache.org/repositories/layout.html">Maven repository layout</a>
 */
final class BundledLibraries {

    private static final String SNAPSHOT_SUFFIX = "-SNAPSHOT";
    private static final String DEPENDENCIES_XPATH =
            "/project/dependencies/dependency[groupId='io.davit' and not(scope='test' or scope='provided')]/artifactId";
    private static final DateTimeFormatter TIMESTAMP_FORMAT =
            DateTimeFormatter.ofPattern("yyyyMMdd.HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** What an operator project may depend on directly. */
    private static final List<String> ROOT_ARTIFACT_IDS = List.of(
            "davit-operator-spring-boot-starter",
            "davit-standalone-spring-boot-starter",
            "davit-console-spring-boot-starter",
            "davit-storage-postgresql",
            "davit-webhook",
            "davit-crds",
            "davit-backup",
            "davit-etcd-snapshot",
            "davit-development",
            "davit-operator-test",
            "davit-image",
            "davit-maven-plugin");

    /** The launcher script builds it only once a Gradle project needs it. */
    private static final String GRADLE_PLUGIN = "io.davit.gradle.plugin";

    private final String version;
    private final String timestamp;
    private final Set<String> writtenArtifactIds = new HashSet<>();

    private BundledLibraries(String version, Instant now) {
        this.version = version;
        this.timestamp = TIMESTAMP_FORMAT.format(now);
    }

    /**
     * Returns the libraries, unless this is a published release or the application is not packaged.
     *
     * @param now the time of the snapshots, with which they supersede those that Maven has cached
     */
    static Optional<BundledLibraries> find(Instant now) {
        return Optional.ofNullable(BundledLibraries.class.getPackage().getImplementationVersion())
                .filter(version -> version.endsWith(SNAPSHOT_SUFFIX))
                .map(version -> new BundledLibraries(version, now));
    }

    void writeTo(Path repository, boolean requiresGradlePlugin) throws IOException {
        writeArtifact(repository, "davit", read(requireResource("/libraries/parent/pom.xml")), null);
        writeArtifact(repository, "davit-bom", read(requireResource("/libraries/bom/pom.xml")), null);
        for (String library : ROOT_ARTIFACT_IDS) {
            writeWithDependencies(repository, library);
        }
        if (requiresGradlePlugin || findEmbeddedJar(GRADLE_PLUGIN) != null) {
            writeWithDependencies(repository, GRADLE_PLUGIN);
        }
    }

    private void writeWithDependencies(Path repository, String artifact) throws IOException {
        if (!writtenArtifactIds.add(artifact)) {
            return;
        }
        String path = "META-INF/maven/io.davit/" + artifact + "/pom.xml";
        URL embedded = findEmbeddedJar(artifact);
        byte[] jar = read(embedded != null ? embedded : enclosingJarUrl(requireResource("/" + path)));
        byte[] pom = readJarEntry(jar, path);
        writeArtifact(repository, artifact, pom, jar);
        for (Node dependency : findDependencies(pom)) {
            writeWithDependencies(repository, dependency.getTextContent());
        }
    }

    private static XPathNodes findDependencies(byte[] pom) throws IOException {
        try {
            Node project = DocumentBuilderFactory.newDefaultInstance()
                    .newDocumentBuilder()
                    .parse(new ByteArrayInputStream(pom));
            return XPathFactory.newDefaultInstance()
                    .newXPath()
                    .evaluateExpression(DEPENDENCIES_XPATH, project, XPathNodes.class);
        } catch (ParserConfigurationException | SAXException | XPathExpressionException e) {
            throw new IOException("this build of Davit has an invalid POM", e);
        }
    }

    private void writeArtifact(Path repository, String artifact, byte[] pom, byte @Nullable [] jar) throws IOException {
        Path directory = Files.createDirectories(repository.resolve("io/davit/" + artifact + "/" + version));
        String resolved = new String(pom, UTF_8).replace("${revision}", version);
        writeSnapshot(directory, artifact, ".pom", resolved.getBytes(UTF_8));
        if (jar != null) {
            writeSnapshot(directory, artifact, ".jar", jar);
        }
        String metadata = """
                <?xml version="1.0" encoding="UTF-8"?>
                <metadata>
                  <groupId>io.davit</groupId>
                  <artifactId>%s</artifactId>
                  <version>%s</version>
                  <versioning>
                    <snapshot>
                      <timestamp>%s</timestamp>
                      <buildNumber>1</buildNumber>
                    </snapshot>
                    <lastUpdated>%s</lastUpdated>
                  </versioning>
                </metadata>
                """.formatted(artifact, version, timestamp, timestamp.replace(".", ""));
        writeWithChecksum(directory.resolve("maven-metadata.xml"), metadata.getBytes(UTF_8));
    }

    /** Writes a file under its names in a remote and in a local repository. A mirror can replace only the former. */
    private void writeSnapshot(Path directory, String artifact, String extension, byte[] content) throws IOException {
        String uniqueVersion = version.replace(SNAPSHOT_SUFFIX, "-" + timestamp + "-1");
        writeWithChecksum(directory.resolve(artifact + "-" + uniqueVersion + extension), content);
        Files.write(directory.resolve(artifact + "-" + version + extension), content);
    }

    /** Maven warns about a file without a checksum. */
    private static void writeWithChecksum(Path file, byte[] content) throws IOException {
        Files.write(file, content);
        try {
            Files.writeString(
                    file.resolveSibling(file.getFileName() + ".sha1"),
                    HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(content)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static @Nullable URL findEmbeddedJar(String artifact) {
        return BundledLibraries.class.getResource("/libraries/" + artifact + ".jar");
    }

    private static URL requireResource(String path) throws IOException {
        URL url = BundledLibraries.class.getResource(path);
        if (url == null) {
            throw new FileNotFoundException("this build of Davit lacks " + path);
        }
        return url;
    }

    private static URL enclosingJarUrl(URL entry) throws IOException {
        return ((JarURLConnection) entry.openConnection()).getJarFileURL();
    }

    private static byte[] read(URL url) throws IOException {
        try (InputStream in = url.openStream()) {
            return in.readAllBytes();
        }
    }

    private static byte[] readJarEntry(byte[] jar, String path) throws IOException {
        try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(jar))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                if (entry.getName().equals(path)) {
                    return in.readAllBytes();
                }
            }
        }
        throw new FileNotFoundException("this build of Davit lacks " + path);
    }
}
