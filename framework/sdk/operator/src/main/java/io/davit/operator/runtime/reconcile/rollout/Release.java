package io.davit.operator.runtime.reconcile.rollout;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.runtime.api.Digest;
import io.davit.operator.runtime.event.CredentialRedactor;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedOutputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Identifies a release: the application's build, and the configuration that an operator's methods can see. */
final class Release {

    private static final int MAX_DEPTH = 6;

    /** Whoever can read a resource sees the ID, and must not be able to test guesses of these against it. */
    private static final Pattern CREDENTIAL = Pattern.compile("(?i).*(passw|secret|token|key|credential).*");

    private static final long BUILD = checksumOfClassPath();

    private Release() {}

    static String idOf(Object bean) {
        Object target = Objects.requireNonNullElse(AopProxyUtils.getSingletonTarget(bean), bean);
        ArrayNode parts = JsonNodeFactory.instance
                .arrayNode()
                .add(BUILD)
                .add(target.getClass().getName());
        addSettings(target, false, target.getClass().getProtectionDomain(), 0, parts);
        return HexFormat.of().toHexDigits(Digest.compute(parts));
    }

    /** @param bound whether the value is configuration as a whole, as opposed to a bean, whose other fields are state */
    private static void addSettings(
            @Nullable Object value, boolean bound, ProtectionDomain application, int depth, ArrayNode parts) {
        switch (value) {
            case null -> {}
            case Map<?, ?> map
            when bound -> {
                ObjectNode entries = parts.addObject();
                map.forEach((key, each) -> addSettings(
                        isCredential(key) ? null : each,
                        true,
                        application,
                        depth + 1,
                        entries.putArray(String.valueOf(key))));
            }
            case List<?> list
            when bound -> list.forEach(each -> addSettings(each, true, application, depth + 1, parts));
            case Object scalar
            when scalar instanceof String
                    || scalar instanceof Enum<?>
                    || scalar instanceof Duration
                    || ClassUtils.isPrimitiveWrapper(scalar.getClass()) ->
                parts.add(CredentialRedactor.redact(scalar.toString()));
            case Object own
            when depth < MAX_DEPTH && own.getClass().getProtectionDomain().equals(application) -> {
                boolean properties =
                        own instanceof Record || own.getClass().isAnnotationPresent(ConfigurationProperties.class);
                ReflectionUtils.doWithFields(
                        own.getClass(),
                        field -> {
                            boolean setting = properties || field.isAnnotationPresent(Value.class);
                            if (setting
                                    || Modifier.isFinal(field.getModifiers())
                                    || field.isAnnotationPresent(Autowired.class)) {
                                addSettings(field.get(own), setting, application, depth + 1, parts);
                            }
                        },
                        field -> !Modifier.isStatic(field.getModifiers())
                                && !isCredential(field.getName())
                                && field.trySetAccessible());
            }
            default -> {}
        }
    }

    private static boolean isCredential(Object name) {
        return CREDENTIAL.matcher(String.valueOf(name)).matches();
    }

    /** The application comes first. The name and the size of a library are enough, and much faster to read. */
    private static long checksumOfClassPath() {
        String[] entries = System.getProperty("java.class.path", "").split(File.pathSeparator);
        CRC32 checksum = new CRC32();
        Stream.of(entries)
                .map(File::new)
                .filter(File::isFile)
                .map(jar -> jar.getName() + jar.length())
                .sorted()
                .forEach(jar -> checksum.update(jar.getBytes(StandardCharsets.UTF_8)));
        if (entries[0].isEmpty() || Files.notExists(Path.of(entries[0]))) {
            return checksum.getValue();
        }
        try (Stream<Path> files = Files.walk(Path.of(entries[0]))) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                Files.copy(file, new CheckedOutputStream(OutputStream.nullOutputStream(), checksum));
            }
        } catch (IOException | UncheckedIOException e) {
            LoggerFactory.getLogger(Release.class)
                    .warn("Could not read {} to identify the release: {}", entries[0], e.toString());
        }
        return checksum.getValue();
    }
}
