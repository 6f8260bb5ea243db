package io.davit.operator.runtime.conversion;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.Conversion;
import io.davit.operator.FieldConversion;
import io.davit.operator.plan.ConvertedVersions;
import io.davit.operator.plan.VersionSchema;
import io.davit.operator.runtime.api.PackagedCrd;
import io.davit.operator.runtime.api.PackedAnnotations;
import io.davit.operator.runtime.api.VersionConverter;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.util.ClassUtils;

/** The {@link FieldConversion} and {@link Conversion} beans of an application, chained if a kind has more than two versions. */
public final class Conversions implements VersionConverter {
    private static final Logger LOG = LoggerFactory.getLogger(Conversions.class);

    private final ObjectMapper mapper;
    private final List<ConversionStep> steps = new ArrayList<>();

    /** @throws IllegalArgumentException if a bean does not fit its classes */
    public Conversions(ObjectMapper mapper, Collection<?> beans) {
        this.mapper = mapper;
        for (Object bean : beans) {
            ConversionStep step =
                    bean instanceof FieldConversion<?, ?> fields ? stepOf(fields) : stepOf((Conversion<?, ?>) bean);
            String kind = HasMetadata.getKind(step.sourceClass());
            String from = HasMetadata.getApiVersion(step.sourceClass());
            String to = HasMetadata.getApiVersion(step.targetClass());
            if (findRoute(kind, from, to, "").isPresent()) {
                throw new IllegalArgumentException(
                        "there is more than one way to convert %s from %s to %s; remove a conversion"
                                .formatted(kind, from, to));
            }
            steps.add(step);
            steps.add(step.reversed());
        }
    }

    private ConversionStep stepOf(FieldConversion<?, ?> bean) {
        FieldType older = FieldType.of(mapper, bean.older());
        FieldType newer = FieldType.of(mapper, bean.newer());
        bean.droppedPaths().forEach(path -> FieldPattern.parse(path, older));
        List<FieldConversion.Rule> reversed =
                bean.rules().stream().map(FieldConversion.Rule::reversed).toList();
        return new ConversionStep(
                older,
                newer,
                new FieldMapping(mapper, older, newer, bean.rules()),
                new FieldMapping(mapper, newer, older, reversed));
    }

    @SuppressWarnings("unchecked") // The arguments are deserialized as the bean's type arguments.
    private <S extends CustomResource<?, ?>, O extends CustomResource<?, ?>> ConversionStep stepOf(
            Conversion<S, O> bean) {
        ConvertedVersions versions = versionsOf(bean);
        FieldType stored = FieldType.of(mapper, versions.first());
        FieldType other = FieldType.of(mapper, versions.second());
        return new ConversionStep(
                stored,
                other,
                new ObjectMapping(mapper, stored, other, object -> bean.fromStored((S) object)),
                new ObjectMapping(mapper, other, stored, object -> bean.toStored((O) object)));
    }

    public static ConvertedVersions versionsOf(Conversion<?, ?> bean) {
        Class<?> type = ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(bean));
        return ConvertedVersions.declaredBy(type)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        type.getName() + " does not declare the type arguments of Conversion"));
    }

    /** Returns the names of the CRDs that are converted, such as {@code cronjobs.batch.example.com}. */
    public Set<String> crdNames() {
        return steps.stream()
                .map(step -> CustomResource.getCRDName(step.sourceClass()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** @throws IllegalArgumentException if no conversion leads to that version */
    public ObjectNode convert(ObjectNode resource, String apiVersion) {
        // Partial objects fail routinely, and the cause may quote a value.
        return convert(
                resource, apiVersion, (field, cause) -> LOG.debug("Cannot convert {} to {}", field, apiVersion, cause));
    }

    /** @param failureListener receives each field that is preserved instead of converted, with the cause */
    public ObjectNode convert(ObjectNode resource, String apiVersion, BiConsumer<String, Throwable> failureListener) {
        String kind = resource.path("kind").asText();
        String from = resource.path("apiVersion").asText();
        List<ConversionStep> route = findRoute(kind, from, apiVersion, "")
                .orElseThrow(() -> new IllegalArgumentException(
                        "no Conversion bean converts %s from %s to %s".formatted(kind, from, apiVersion)));
        if (route.isEmpty()) {
            return resource;
        }
        PackedAnnotations.Unpacked unpacked = PackedAnnotations.unpack(resource);
        for (String pack : unpacked.damaged()) {
            if (AnnotationLimit.wasPackedForMerge(resource, pack)) {
                // The apply would remove every field whose values it has lost. Failing affects only that request.
                throw new IllegalArgumentException(
                        "server-side apply would lose values, because they exceed the limit for annotations in %s; change the resource with kubectl edit, patch or replace"
                                .formatted(from));
            }
        }
        ObjectNode source = (ObjectNode) unpacked.resource();
        ObjectNode result = follow(route, source, failureListener);
        AnnotationLimit.enforce(result, () -> lacksAppliedFields(source));
        return result;
    }

    private static ObjectNode follow(
            List<ConversionStep> route, ObjectNode resource, BiConsumer<String, Throwable> failureListener) {
        ObjectNode result = resource;
        for (ConversionStep step : route) {
            result = step.apply(result, failureListener);
        }
        return result;
    }

    /** While a server-side apply removes fields, the resource still has the {@code managedFields} that list them. */
    private boolean lacksAppliedFields(ObjectNode resource) {
        String kind = resource.path("kind").asText();
        String from = resource.path("apiVersion").asText();
        Map<String, Optional<ObjectNode>> versions = new HashMap<>();
        return AppliedFields.of(resource)
                .anyMatch(applied -> versions.computeIfAbsent(
                                applied.apiVersion(),
                                to -> findRoute(kind, from, to, "")
                                        .map(route -> follow(route, resource, (field, cause) -> {})))
                        .filter(view -> !applied.areAllIn(view))
                        .isPresent());
    }

    /** Removes the annotations with the values of a version, and returns whether there were any. */
    public static boolean removePreservedValues(ObjectNode resource, Class<?> version) {
        String prefix = PreservedValue.annotationPrefix(HasMetadata.getVersion(version));
        return resource.at("/metadata/annotations")
                .properties()
                .removeIf(each -> each.getKey().startsWith(prefix));
    }

    @Override
    public Optional<ObjectNode> tryConvert(ObjectNode resource, Class<?> target) {
        String from = resource.path("apiVersion").asText();
        String to = HasMetadata.getApiVersion(target);
        if (crdNames().contains(CustomResource.getCRDName(target))) {
            return findRoute(resource.path("kind").asText(), from, to, "").map(route -> convert(resource, to));
        }
        return PackagedCrd.find(target, CustomResourceDefinition.class)
                .filter(crd ->
                        needsNoConversion(crd, from.substring(from.indexOf('/') + 1), HasMetadata.getVersion(target)))
                .map(crd -> resource.deepCopy().put("apiVersion", to));
    }

    private static boolean needsNoConversion(CustomResourceDefinition crd, String from, String to) {
        return !VersionSchema.hasConversionWebhook(crd)
                && VersionSchema.find(crd, from)
                        .flatMap(source -> VersionSchema.find(crd, to).map(source::fieldsLostIn))
                        .filter(List::isEmpty)
                        .isPresent();
    }

    /** The versions of a kind form a tree, so a route only has to avoid the version that it came from. */
    private Optional<List<ConversionStep>> findRoute(String kind, String from, String to, String previous) {
        if (from.equals(to)) {
            return Optional.of(List.of());
        }
        return steps.stream()
                .filter(step -> HasMetadata.getKind(step.sourceClass()).equals(kind)
                        && HasMetadata.getApiVersion(step.sourceClass()).equals(from)
                        && !HasMetadata.getApiVersion(step.targetClass()).equals(previous))
                .flatMap(step -> findRoute(kind, HasMetadata.getApiVersion(step.targetClass()), to, from)
                        .map(rest ->
                                Stream.concat(Stream.of(step), rest.stream()).toList())
                        .stream())
                .findFirst();
    }
}
