package io.davit.generator.crd;

import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.springframework.util.StringUtils;

/**
 * The Javadoc of resource classes and their fields. The build reads it from the sources and saves it on the class path,
 * so that tests, development mode and other modules generate the same CRDs.
 */
public final class Descriptions {

    /** The name of the saved file in {@code META-INF/davit}. */
    public static final String FILE_NAME = "descriptions.json";

    private static final ObjectMapper OBJECT_MAPPER = new ObjectMapper();

    private final List<Path> sourceRoots;
    private final Map<Class<?>, Map<String, String>> descriptionsByTopLevelClass = new HashMap<>();
    private final Map<ClassLoader, Map<String, String>> descriptionsByClassLoader = new HashMap<>();
    private final Map<String, String> usedDescriptions = new TreeMap<>();

    public Descriptions(List<Path> sourceRoots) {
        this.sourceRoots = sourceRoots;
    }

    /** Returns the content of the file, with the descriptions that were looked up; empty if there are none. */
    public Optional<String> toJson() {
        return usedDescriptions.isEmpty()
                ? Optional.empty()
                : Optional.of(OBJECT_MAPPER.valueToTree(usedDescriptions).toString());
    }

    Optional<String> findDescription(Class<?> type) {
        return find(type, type.getName());
    }

    /** Prefers the comment of a field to that of its getter. */
    Optional<String> findDescription(BeanProperty property) {
        Class<?> owner = property.getMember().getDeclaringClass();
        String member = property.getMember().getName();
        String field = StringUtils.uncapitalize(member.replaceFirst("^(get|is)(?=[A-Z])", ""));
        return find(owner, owner.getName() + "#" + field).or(() -> find(owner, owner.getName() + "#" + member));
    }

    private Optional<String> find(Class<?> type, String key) {
        Optional<String> text = Optional.ofNullable(descriptionsByTopLevelClass
                .computeIfAbsent(type.getNestHost(), this::readFromSource)
                .get(key));
        text.ifPresent(found -> usedDescriptions.put(key, found));
        return text;
    }

    private Map<String, String> readFromSource(Class<?> type) {
        for (Path root : sourceRoots) {
            Path file = root.resolve(type.getName().replace('.', '/') + ".java");
            if (Files.isRegularFile(file)) {
                return JavadocReader.read(file);
            }
        }
        return type.getClassLoader() == null
                ? Map.of()
                : descriptionsByClassLoader.computeIfAbsent(
                        type.getClassLoader(), loader -> loadFromClassPath(loader, FILE_NAME));
    }

    /** Merges the files of that name which the builds of all modules have saved. */
    static Map<String, String> loadFromClassPath(ClassLoader loader, String fileName) {
        Map<String, String> all = new HashMap<>();
        try {
            // A dependency comes later, and overrides what an earlier build of this module copied from it.
            for (URL file : Collections.list(loader.getResources("META-INF/davit/" + fileName))) {
                try (InputStream in = file.openStream()) {
                    all.putAll(OBJECT_MAPPER.readerForMapOf(String.class).<Map<String, String>>readValue(in));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + fileName, e);
        }
        return all;
    }
}
