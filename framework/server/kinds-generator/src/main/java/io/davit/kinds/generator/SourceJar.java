package io.davit.kinds.generator;

import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;

/** Reads Java sources from a jar on the class path. */
final class SourceJar {

    private SourceJar() {}

    /**
     * Returns the lines of every source file in the same directory as the given one.
     *
     * @param anchorFile the path of a source file that is unique to this jar, such as {@code
     *     /io/kubernetes/client/proto/Meta.java}
     */
    static List<List<String>> readSiblingFiles(String anchorFile) throws IOException {
        URL anchorUrl = SourceJar.class.getResource(anchorFile);
        if (anchorUrl == null || !(anchorUrl.openConnection() instanceof JarURLConnection jar)) {
            throw new IllegalStateException("the sources with " + anchorFile + " are not on the class path");
        }
        String directory = anchorFile.substring(1, anchorFile.lastIndexOf('/') + 1);
        List<List<String>> sources = new ArrayList<>();
        for (JarEntry entry : jar.getJarFile().stream()
                .filter(each ->
                        each.getName().startsWith(directory) && each.getName().endsWith(".java"))
                .toList()) {
            try (InputStream in = jar.getJarFile().getInputStream(entry)) {
                sources.add(new String(in.readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .toList());
            }
        }
        return sources;
    }
}
