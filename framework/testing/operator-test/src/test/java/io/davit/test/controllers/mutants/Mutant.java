package io.davit.test.controllers.mutants;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.ClassWriter;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;

/** A class file that PIT has exported, in which one method differs from the original. */
record Mutant(String className, String method, String classFile) {

    /** Returns the class with the mutated method, so that the mutants of different methods can be combined. */
    byte[] applyTo(byte[] original) throws IOException {
        ClassReader reader = new ClassReader(original);
        // With another constant pool, HotSpot may refuse to redefine a record.
        ClassWriter result = new ClassWriter(reader, 0);
        reader.accept(
                new ClassVisitor(SpringAsmInfo.ASM_VERSION, result) {
                    @Override
                    public @Nullable MethodVisitor visitMethod(
                            int access, String name, String descriptor, String signature, String[] exceptions) {
                        return name.equals(method)
                                ? null
                                : super.visitMethod(access, name, descriptor, signature, exceptions);
                    }
                },
                0);
        new ClassReader(Files.readAllBytes(Path.of(classFile)))
                .accept(
                        new ClassVisitor(SpringAsmInfo.ASM_VERSION) {
                            @Override
                            public @Nullable MethodVisitor visitMethod(
                                    int access, String name, String descriptor, String signature, String[] exceptions) {
                                return name.equals(method)
                                        ? result.visitMethod(access, name, descriptor, signature, exceptions)
                                        : null;
                            }
                        },
                        0);
        return result.toByteArray();
    }
}
