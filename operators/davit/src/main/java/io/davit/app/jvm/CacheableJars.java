package io.davit.app.jvm;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Locale;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites library jars at build time so that the AOT cache can store their classes. The cache skips signed jars and
 * class files older than Java 6. Removing signatures is safe, because dependencies are verified when downloaded and
 * nothing checks their signers.
 */
final class CacheableJars {

    private static final List<String> SIGNATURE_FILE_EXTENSIONS = List.of(".SF", ".RSA", ".DSA", ".EC");

    private static final LocalDateTime FIXED_ENTRY_TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

    private CacheableJars() {}

    /** Takes the directory as its only argument. Uses no libraries, because it may be rewriting them. */
    public static void main(String... arguments) throws IOException {
        List<Path> jars;
        try (Stream<Path> files = Files.list(Path.of(arguments[0]))) {
            jars = files.filter(file -> file.toString().endsWith(".jar")).toList();
        }
        for (Path jar : jars) {
            rewrite(jar);
        }
    }

    static void rewrite(Path file) throws IOException {
        Path rewritten = file.resolveSibling(file.getFileName() + ".new");
        try (JarFile jar = new JarFile(file.toFile(), false)) {
            LegacyClassUpgrader classes = new LegacyClassUpgrader(jar);
            if (jar.stream().noneMatch(entry -> isSignatureFile(entry) || classes.isLegacyClass(entry))) {
                return;
            }
            try (OutputStream out = Files.newOutputStream(rewritten);
                    JarOutputStream copy = new JarOutputStream(out)) {
                // written explicitly, because the stream would stamp it with the current time and break reproducible
                // builds
                JarEntry manifest = new JarEntry(JarFile.MANIFEST_NAME);
                manifest.setTimeLocal(FIXED_ENTRY_TIME);
                copy.putNextEntry(manifest);
                withoutDigests(jar.getManifest()).write(copy);
                for (JarEntry entry : (Iterable<JarEntry>) jar.stream()::iterator) {
                    if (!isSignatureFile(entry) && !entry.getName().equals(JarFile.MANIFEST_NAME)) {
                        JarEntry renewed = new JarEntry(entry.getName());
                        renewed.setTimeLocal(FIXED_ENTRY_TIME);
                        copy.putNextEntry(renewed);
                        copy.write(classes.upgrade(entry));
                        copy.closeEntry();
                    }
                }
            }
        }
        Files.move(rewritten, file, StandardCopyOption.REPLACE_EXISTING);
    }

    private static boolean isSignatureFile(JarEntry entry) {
        String name = entry.getName().toUpperCase(Locale.ROOT);
        return name.startsWith("META-INF/")
                && name.indexOf('/', "META-INF/".length()) < 0
                && SIGNATURE_FILE_EXTENSIONS.stream().anyMatch(name::endsWith);
    }

    /** Returns the manifest's main attributes, without the per-entry digests. */
    private static Manifest withoutDigests(@Nullable Manifest signed) {
        Manifest plain = new Manifest();
        if (signed != null) {
            plain.getMainAttributes().putAll(signed.getMainAttributes());
        }
        plain.getMainAttributes().putIfAbsent(Attributes.Name.MANIFEST_VERSION, "1.0");
        return plain;
    }
}
