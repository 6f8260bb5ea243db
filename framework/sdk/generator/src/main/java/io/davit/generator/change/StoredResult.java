package io.davit.generator.change;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.deser.AbstractDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import io.davit.operator.kotlin.KotlinClasses;
import io.davit.operator.plan.AsyncResults;
import io.davit.operator.plan.ExternalPlan;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Step;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The JSON form in which the runtime stores the result of an {@code @External} method. Paths are such as {@code account.id}. */
public final class StoredResult {

    /** Like the runtime's mapper, it uses fields instead of getters. */
    private static final ObjectMapper MAPPER = KotlinClasses.registerJacksonModule(new ObjectMapper())
            .setVisibility(PropertyAccessor.FIELD, JsonAutoDetect.Visibility.ANY)
            .setVisibility(PropertyAccessor.GETTER, JsonAutoDetect.Visibility.NONE)
            .setVisibility(PropertyAccessor.IS_GETTER, JsonAutoDetect.Visibility.NONE);

    private final DeserializationContext context = ((DefaultDeserializationContext) MAPPER.getDeserializationContext())
            .createDummyInstance(MAPPER.getDeserializationConfig());
    private final Set<String> writtenPaths = new TreeSet<>();

    /** The paths at and below which anything can be read. */
    private final Set<String> openPaths = new HashSet<>();

    private final Set<JavaType> enclosingTypes = new HashSet<>();
    private final List<String> problems = new ArrayList<>();

    private StoredResult() {}

    static StoredResult of(OperatorPlan plan, Step step) {
        StoredResult result = new StoredResult();
        if (!step.isVoid()) {
            JavaType declared = MAPPER.constructType(ExternalPlan.returnType(plan, step));
            result.visit(
                    AsyncResults.isAwaitable(declared.getRawClass()) ? declared.containedTypeOrUnknown(0) : declared,
                    step.stateKey());
        }
        return result;
    }

    /** Reports the results that cannot be stored. That is an error if the method needs its own result, and otherwise only costs a call. */
    public static void check(OperatorPlan plan, Consumer<String> errors, Consumer<String> warnings) {
        plan.steps().stream()
                .filter(new ExternalPlan(plan)::storesResult)
                .forEach(step -> of(plan, step).problems.stream()
                        .map(problem -> "%s.%s: its result must be stored, but %s; return a record of plain values"
                                .formatted(plan.type().getSimpleName(), step.name(), problem))
                        .forEach(step.hasPreviousResultParameter() ? errors : warnings));
    }

    List<String> paths() {
        return List.copyOf(writtenPaths);
    }

    /** Returns whether this type can read, or explicitly ignores, what an earlier one wrote at the path. */
    boolean accepts(String path) {
        return writtenPaths.contains(path)
                || openPaths.stream()
                        .anyMatch(open ->
                                path.equals(open) || path.startsWith(open + ".") || path.startsWith(open + "["));
    }

    private void visit(JavaType type, String path) {
        String name = type.getRawClass().getName();
        if (type.hasRawClass(Optional.class) || type.hasRawClass(AtomicReference.class)) {
            visit(type.containedTypeOrUnknown(0), path);
        } else if (type.isContainerType()) {
            if (type.isMapLikeType()) {
                checkKey(type.getKeyType(), path);
            }
            visit(type.getContentType(), path + (type.isMapLikeType() ? ".*" : "[]"));
        } else if (isSupportedByRuntime(name) || !enclosingTypes.add(type)) {
            writtenPaths.add(path);
        } else {
            try {
                visitClass(type, path);
            } catch (JsonMappingException | RuntimeException e) {
                reject(type, path);
            }
            enclosingTypes.remove(type);
        }
    }

    private static boolean isSupportedByRuntime(String className) {
        return Stream.of("java.time.", "java.util.Optional", "io.fabric8.", "tools.jackson.")
                .anyMatch(className::startsWith);
    }

    private void checkKey(JavaType key, String path) {
        try {
            if (!isSupportedByRuntime(key.getRawClass().getName())) {
                context.findKeyDeserializer(key, null);
            }
        } catch (JsonMappingException e) {
            reject(key, "the keys of " + path);
        }
    }

    private void visitClass(JavaType type, String path) throws JsonMappingException {
        JsonDeserializer<?> deserializer = context.findRootValueDeserializer(type);
        BeanDescription description = context.getConfig().introspect(type);
        if (deserializer instanceof AbstractDeserializer) {
            reject(type, path);
        } else if (deserializer instanceof BeanDeserializerBase bean
                && description.findJsonValueAccessor() == null
                && !description.getClassAnnotations().has(JsonSerialize.class)) {
            ValueInstantiator creator = bean.getValueInstantiator();
            if (!creator.canCreateUsingDefault()
                    && !creator.canCreateFromObjectWith()
                    && !creator.canCreateUsingDelegate()) {
                reject(type, path);
            }
            bean.properties().forEachRemaining(property -> visitProperty(property, path));
            JsonIgnoreProperties ignored = description.getClassAnnotations().get(JsonIgnoreProperties.class);
            if (ignored != null) {
                Stream.of(ignored.value()).forEach(name -> openPaths.add(path + "." + name));
            }
        } else {
            writtenPaths.add(path);
        }
    }

    private void visitProperty(SettableBeanProperty property, String parent) {
        String path = parent + "." + property.getName();
        property.findAliases(context.getConfig()).forEach(alias -> openPaths.add(parent + "." + alias.getSimpleName()));
        if (property.getAnnotation(JsonDeserialize.class) != null
                || property.getAnnotation(JsonTypeInfo.class) != null) {
            writtenPaths.add(path);
        } else if (!property.isIgnorable()) {
            visit(property.getType(), path);
        }
    }

    private void reject(JavaType type, String path) {
        problems.add("Jackson cannot read back the %s at %s"
                .formatted(type.getRawClass().getSimpleName(), path));
    }
}
