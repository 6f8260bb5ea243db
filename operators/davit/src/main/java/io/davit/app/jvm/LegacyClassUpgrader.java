package io.davit.app.jvm;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFile.ClassHierarchyResolverOption;
import java.lang.classfile.ClassFile.StackMapsOption;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.jspecify.annotations.Nullable;

/** Upgrades a library's class files from before Java 6, which have no stack map frames. */
final class LegacyClassUpgrader {

    private final JarFile jar;
    private final ClassFile classFileApi;

    LegacyClassUpgrader(JarFile jar) {
        this.jar = jar;
        this.classFileApi = ClassFile.of(
                StackMapsOption.GENERATE_STACK_MAPS,
                ClassHierarchyResolverOption.of(
                        ClassHierarchyResolver.ofResourceParsing(type -> openClassFile(type.descriptorString()))
                                .orElse(ClassHierarchyResolver.defaultResolver())
                                .cached()));
    }

    boolean isLegacyClass(JarEntry entry) {
        if (!entry.getName().endsWith(".class")) {
            return false;
        }
        try (DataInputStream in = new DataInputStream(jar.getInputStream(entry))) {
            in.readInt(); // the magic number
            in.readUnsignedShort(); // the minor version
            return in.readUnsignedShort() < ClassFile.JAVA_6_VERSION;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns an entry's content, upgraded to the Java 6 format if it is an older class file. */
    byte[] upgrade(JarEntry entry) throws IOException {
        try (InputStream in = jar.getInputStream(entry)) {
            byte[] content = in.readAllBytes();
            if (!isLegacyClass(entry)) {
                return content;
            }
            ClassTransform version = (builder, element) -> builder.with(
                    element instanceof ClassFileVersion ? ClassFileVersion.of(ClassFile.JAVA_6_VERSION, 0) : element);
            return classFileApi.transformClass(
                    classFileApi.parse(content),
                    version.andThen(ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL)));
        }
    }

    private @Nullable InputStream openClassFile(String descriptor) {
        try {
            JarEntry entry = jar.getJarEntry(descriptor.substring(1, descriptor.length() - 1) + ".class");
            return entry == null ? null : jar.getInputStream(entry);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
