package io.davit.operator.runtime.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.core.util.JsonRecyclerPools;
import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.CreatorProperty;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import io.davit.operator.kotlin.KotlinClasses;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.FieldsV1;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/**
 * The JSON serialization for clients, configured so that resource classes need to declare only the fields that they
 * use.
 *
 * <p>Unknown fields are ignored. If a status class has no field for conditions or {@code observedGeneration}, they are
 * kept in {@link ObservedMeta}.
 */
public final class KubernetesJson {

    private static final String CONDITIONS_FIELD = "conditions";
    static final String OBSERVED_GENERATION_FIELD = "observedGeneration";
    private static final int BUFFER_POOL_SIZE = 16;
    private static final boolean HAS_JACKSON_3 =
            KubernetesJson.class.getResource("/tools/jackson/databind/JsonNode.class") != null;

    /** Jackson's default buffer pool is thread-local, and each reconciliation runs in a new thread. */
    private final ObjectMapper mapper = new ObjectMapper(JsonFactory.builder()
                    .recyclerPool(JsonRecyclerPools.newBoundedPool(BUFFER_POOL_SIZE))
                    .build())
            .setDefaultPropertyInclusion(JsonInclude.Include.NON_NULL);

    private final Supplier<ObjectMapper> emptyListMapper;

    private final KubernetesSerialization serialization;

    public KubernetesJson() {
        this(List.of());
    }

    /** @param applicationModules registered first, so that strings, times and durations keep the formats of the CRDs */
    public KubernetesJson(List<Module> applicationModules) {
        this(applicationModules, new NullableLists());
    }

    private KubernetesJson(List<Module> applicationModules, AnnotationIntrospector listRules) {
        emptyListMapper = SingletonSupplier.of(
                () -> new KubernetesJson(applicationModules, AnnotationIntrospector.nopInstance()).mapper)::obtain;
        mapper.configure(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, false);
        // Go writes an empty list as null in some places.
        mapper.configOverride(List.class).setSetterInfo(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY));
        mapper.setAnnotationIntrospector(AnnotationIntrospector.pair(new Fabric8Overrides(), listRules));
        mapper.addHandler(new UnknownStatusFieldHandler());
        Scheme.attachTo(mapper);
        mapper.registerModules(applicationModules);
        SimpleModule module = new SimpleModule("davit");
        module.setDeserializerModifier(new DeserializerModifier());
        module.addDeserializer(String.class, new InterningStringDeserializer());
        module.addDeserializer(Void.class, new VoidStatusDeserializer());
        if (HAS_JACKSON_3) {
            Jackson3Trees.registerWith(module);
        }
        mapper.registerModules(
                module, new SimpleModule("formats").setDeserializerModifier(new SchemaFormats()), new Jdk8Module());
        KotlinClasses.registerJacksonModule(mapper);
        // The API server rejects a null that a schema does not allow.
        for (Class<?> optional : List.of(Optional.class, OptionalInt.class, OptionalLong.class, OptionalDouble.class)) {
            mapper.configOverride(optional)
                    .setIncludeAsProperty(JsonInclude.Value.construct(JsonInclude.Include.NON_ABSENT, null));
        }
        serialization = new KubernetesSerialization(mapper, true);
    }

    public KubernetesSerialization serialization() {
        return serialization;
    }

    public ObjectMapper mapper() {
        return mapper;
    }

    /** Returns an object's tree with each omitted list empty, also a {@code @Nullable} one, as stored digests expect. */
    JsonNode treeWithEmptyLists(Object object) {
        ObjectMapper other = emptyListMapper.get();
        return other.valueToTree(other.convertValue(object, object.getClass()));
    }

    /** Introspects a class ahead of its first use, which takes a tenth of a second for one as large as Deployment. */
    public void warmUp(Class<?> type) {
        var unusedReader = mapper.readerFor(type);
        var unusedWriter = mapper.writerFor(type);
    }

    /** Sets unknown status fields aside while a custom resource is read. */
    private static final class UnknownStatusFieldHandler extends DeserializationProblemHandler {

        @Override
        public boolean handleUnknownProperty(
                DeserializationContext context,
                JsonParser parser,
                JsonDeserializer<?> deserializer,
                Object beanOrClass,
                String name)
                throws IOException {
            if (name.equals(CONDITIONS_FIELD) || name.equals(OBSERVED_GENERATION_FIELD)) {
                context.setAttribute(name, parser.readValueAsTree());
            } else {
                parser.skipChildren();
            }
            return true;
        }
    }

    /**
     * Reads the status of a {@code CustomResource<Spec, Void>}, which has no status class but still has the framework's
     * status fields.
     */
    private static final class VoidStatusDeserializer extends JsonDeserializer<@Nullable Void> {

        @Override
        public @Nullable Void deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            if (parser.isExpectedStartObjectToken()) {
                for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                    parser.nextToken();
                    context.handleUnknownProperty(parser, this, Void.class, name);
                }
            }
            return null;
        }
    }

    private static final class DeserializerModifier extends BeanDeserializerModifier {

        private static final long serialVersionUID = 1;

        @Override
        public BeanDeserializerBuilder updateBuilder(
                DeserializationConfig config, BeanDescription description, BeanDeserializerBuilder builder) {
            LazyModelDeserializer.install(description.getBeanClass(), builder);
            SettableBeanProperty status = builder.findProperty(PropertyName.construct("status"));
            if (status != null
                    && !(status instanceof CreatorProperty)
                    && CustomResource.class.isAssignableFrom(description.getBeanClass())) {
                builder.addOrReplaceProperty(new StatusProperty(status), true);
            }
            return builder;
        }

        @Override
        public JsonDeserializer<?> modifyDeserializer(
                DeserializationConfig config, BeanDescription description, JsonDeserializer<?> deserializer) {
            if (description.getBeanClass() == FieldsV1.class) {
                return new UpdateEntrySkippingDeserializer(deserializer);
            }
            return CustomResource.class.isAssignableFrom(description.getBeanClass())
                    ? new WithStatusFields(deserializer)
                    : deserializer;
        }
    }

    private static final class WithStatusFields extends DelegatingDeserializer {

        private static final long serialVersionUID = 1;
        private static final TypeReference<List<Condition>> CONDITION_LIST_TYPE = new TypeReference<>() {};

        WithStatusFields(JsonDeserializer<?> delegate) {
            super(delegate);
        }

        @Override
        protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> delegate) {
            return new WithStatusFields(delegate);
        }

        @Override
        public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            context.setAttribute(CONDITIONS_FIELD, null);
            context.setAttribute(OBSERVED_GENERATION_FIELD, null);
            Object read = super.deserialize(parser, context);
            if (read instanceof CustomResource<?, ?> resource && resource.getMetadata() != null) {
                ObservedMeta.of(resource).recordStatus(readConditions(parser, context), toGeneration((JsonNode)
                        context.getAttribute(OBSERVED_GENERATION_FIELD)));
            }
            return read;
        }

        private static List<Condition> readConditions(JsonParser parser, DeserializationContext context)
                throws IOException {
            if (!(context.getAttribute(CONDITIONS_FIELD) instanceof JsonNode found) || !found.isArray()) {
                return List.of();
            }
            try (JsonParser treeParser = found.traverse(parser.getCodec())) {
                return List.copyOf(treeParser.<List<Condition>>readValueAs(CONDITION_LIST_TYPE));
            }
        }

        private static @Nullable Long toGeneration(@Nullable JsonNode found) {
            return found != null && found.canConvertToLong() ? found.longValue() : null;
        }
    }
}
