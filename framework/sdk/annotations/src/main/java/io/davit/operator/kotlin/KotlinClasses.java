package io.davit.operator.kotlin;

import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/** Binds Kotlin classes to JSON without depending on Kotlin. */
public final class KotlinClasses {

    private static final String JACKSON_MODULE_CLASS = "com.fasterxml.jackson.module.kotlin.KotlinModule";

    private KotlinClasses() {}

    /** Returns whether the Kotlin compiler produced the class. */
    public static boolean isKotlinClass(Class<?> type) {
        return Stream.of(type.getDeclaredAnnotations())
                .anyMatch(annotation -> annotation.annotationType().getName().equals("kotlin.Metadata"));
    }

    /** Returns whether the Kotlin module of Jackson 2 is on the class path. */
    public static boolean isJacksonModulePresent() {
        return KotlinClasses.class.getResource("/" + JACKSON_MODULE_CLASS.replace('.', '/') + ".class") != null;
    }

    /** Registers Jackson's Kotlin module if it is on the class path, and returns the mapper. */
    public static ObjectMapper registerJacksonModule(ObjectMapper mapper) {
        if (isJacksonModulePresent()) {
            ServiceLoader.load(Module.class, KotlinClasses.class.getClassLoader()).stream()
                    .filter(provider -> provider.type().getName().equals(JACKSON_MODULE_CLASS))
                    .forEach(provider -> mapper.registerModule(provider.get()));
        }
        return mapper;
    }
}
