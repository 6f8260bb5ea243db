package io.davit.app.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFile.StackMapsOption;
import java.lang.classfile.Opcode;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CacheableJarsTest {

    @Test
    void stripsSignaturesAndDigests(@TempDir Path directory) throws IOException {
        Path jar = directory.resolve("signed.jar");
        writeJar(
                jar,
                Map.of(
                        "META-INF/BC.SF",
                        "x",
                        "META-INF/BC.RSA",
                        "x",
                        "META-INF/versions/9/a.sf",
                        "kept",
                        "a.txt",
                        "a"));

        CacheableJars.main(directory.toString());

        try (JarFile unsigned = new JarFile(jar.toFile())) {
            assertThat(unsigned.stream().map(JarEntry::getName))
                    .containsExactlyInAnyOrder("META-INF/MANIFEST.MF", "META-INF/versions/9/a.sf", "a.txt");
            assertThat(unsigned.getInputStream(unsigned.getEntry("a.txt"))).hasContent("a");
            assertThat(unsigned.getManifest().getEntries()).isEmpty();
            assertThat(unsigned.getManifest().getMainAttributes().getValue("Multi-Release"))
                    .isEqualTo("true");
        }
    }

    /** The JVM verifies such classes at each start, and the cache keeps none of them. */
    @Test
    void addsStackMapsToOldClasses(@TempDir Path directory) throws Exception {
        Path jar = directory.resolve("old.jar");
        byte[] old = ClassFile.of(StackMapsOption.DROP_STACK_MAPS)
                .build(
                        ClassDesc.of("Old"),
                        type -> type.withVersion(ClassFile.JAVA_5_VERSION, 0)
                                .withMethodBody(
                                        "larger",
                                        MethodTypeDesc.ofDescriptor("(II)I"),
                                        ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC,
                                        code -> code.iload(0)
                                                .iload(1)
                                                .ifThenElse(
                                                        Opcode.IF_ICMPGT,
                                                        larger ->
                                                                larger.iload(0).ireturn(),
                                                        other -> other.iload(1).ireturn())));
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new JarEntry("Old.class"));
            out.write(old);
        }

        CacheableJars.main(directory.toString());

        try (JarFile cacheable = new JarFile(jar.toFile());
                URLClassLoader loader =
                        new URLClassLoader(new URL[] {jar.toUri().toURL()})) {
            byte[] renewed =
                    cacheable.getInputStream(cacheable.getEntry("Old.class")).readAllBytes();
            assertThat(ClassFile.of().parse(renewed).majorVersion()).isEqualTo(ClassFile.JAVA_6_VERSION);
            assertThat(ClassFile.of()
                            .parse(renewed)
                            .methods()
                            .getFirst()
                            .code()
                            .orElseThrow()
                            .findAttribute(Attributes.stackMapTable()))
                    .isPresent();
            assertThat(loader.loadClass("Old")
                            .getMethod("larger", int.class, int.class)
                            .invoke(null, 2, 3))
                    .isEqualTo(3);
        }
    }

    @Test
    void leavesUnsignedJarUnchanged(@TempDir Path directory) throws IOException {
        Path jar = directory.resolve("plain.jar");
        writeJar(jar, Map.of("a.txt", "a"));
        byte[] before = Files.readAllBytes(jar);

        CacheableJars.main(directory.toString());

        assertThat(jar).hasBinaryContent(before);
        assertThat(directory).isDirectoryNotContaining("glob:**.new");
    }

    private static void writeJar(Path jar, Map<String, String> entries) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(java.util.jar.Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Multi-Release", "true");
        var digest = new java.util.jar.Attributes();
        digest.putValue("SHA-256-Digest", "x");
        manifest.getEntries().put("a.txt", digest);
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
            for (Map.Entry<String, String> entry : entries.entrySet()) {
                out.putNextEntry(new JarEntry(entry.getKey()));
                out.write(entry.getValue().getBytes(StandardCharsets.UTF_8));
                out.closeEntry();
            }
        }
    }
}
