package io.davit.admission.verdict;

import io.davit.admission.builtin.AdmissionTarget;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.manifest.UnreadableManifestException;
import io.davit.model.GroupVersionKind;
import io.davit.model.configuration.Section;
import io.davit.model.error.ApiException;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.model.name.Names;
import io.davit.model.selector.LabelSelector;
import io.davit.model.text.Timestamp;
import io.davit.model.text.UnreadableException;
import io.davit.policy.PolicyRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Exempts objects from policies until a given date.
 *
 * <pre>
 * apiVersion: davit.io/v1
 * kind: PolicyException
 * metadata: {name: legacy-shop}
 * spec:
 *   policies: [memory-limits]
 *   namespaces: [shop]
 *   names: [cart, cart-*]
 *   until: 2027-03-31
 *   reason: moves to the new runtime in March
 * </pre>
 *
 * @param namespaces empty for all namespaces and cluster-scoped objects
 * @param names object names, where a trailing {@code *} matches a prefix; empty for all
 * @param kinds empty for all
 * @param namespaceSelector null if there is none; unless it is empty, it matches no cluster-scoped object but a Namespace
 * @param objectSelector null if there is none
 * @param expiresAt the instant at which the exception expires
 */
public record PolicyException(
        String name,
        List<String> policies,
        List<String> namespaces,
        List<String> names,
        List<String> kinds,
        @Nullable LabelSelector namespaceSelector,
        @Nullable LabelSelector objectSelector,
        Instant expiresAt) {

    public static final GroupVersionKind KIND = new GroupVersionKind("davit.io", "v1", "PolicyException");

    private static final Pattern KIND_NAME_PATTERN = Pattern.compile("[A-Z][-A-Za-z0-9]*");

    /**
     * @throws io.davit.admission.manifest.UnreadableManifestException listing all validation errors
     */
    public static PolicyException of(Manifest manifest) {
        FieldErrors errors = new FieldErrors();
        Section spec = new Section(manifest.object().path("spec"), FieldPath.of("spec"), errors);
        PolicyException exception = new PolicyException(
                Meta.of(manifest.object()).name(),
                spec.texts("policies"),
                spec.texts("namespaces"),
                spec.texts("names"),
                spec.texts("kinds"),
                parseSelector(spec, "namespaceSelector", manifest),
                parseSelector(spec, "objectSelector", manifest),
                parseExpiry(spec));
        spec.requiredText("reason");
        spec.end();
        exception.validateSpec(spec);
        if (!errors.isEmpty()) {
            throw manifest.toRejectionException(errors.inOneLine());
        }
        return exception;
    }

    /** Rejects unknown fields, because a misspelled selector would match everything. */
    private static @Nullable LabelSelector parseSelector(Section spec, String field, Manifest manifest) {
        if (!spec.has(field)) {
            return null;
        }
        Section selector = spec.section(field);
        selector.textsByName("matchLabels");
        for (Section expression : selector.sections("matchExpressions")) {
            expression.requiredText("key");
            expression.requiredText("operator");
            expression.texts("values");
            expression.end();
        }
        selector.end();
        try {
            return LabelSelector.of(manifest.object().path("spec").get(field));
        } catch (ApiException e) {
            spec.errors().invalid(spec.at(field), e.message());
            return LabelSelector.nothing();
        }
    }

    /** Parses the expiry. A date includes the whole day, in UTC. */
    private static Instant parseExpiry(Section spec) {
        String text = spec.requiredText("until");
        try {
            return text.contains("T")
                    ? Timestamp.parse(text, Timestamp.Form.SECONDS).instant()
                    : Timestamp.parse(text, Timestamp.Form.DATE).instant().plus(Duration.ofDays(1));
        } catch (UnreadableException e) {
            if (!text.isEmpty()) {
                spec.errors()
                        .invalid(
                                spec.at("until"),
                                text,
                                "must be a date or a timestamp, such as 2027-03-31 or 2027-03-31T12:00:00Z");
            }
            return Instant.EPOCH;
        }
    }

    private void validateSpec(Section spec) {
        FieldErrors errors = spec.errors();
        Names.dns1123Label(name).forEach(reason -> errors.invalid(FieldPath.of("metadata", "name"), name, reason));
        if (policies.isEmpty()) {
            errors.required(spec.at("policies"), "specify at least one policy");
        }
        if (namespaces.isEmpty() && namespaceSelector == null && names.isEmpty()) {
            if (objectSelector != null) {
                errors.required(
                        spec.at("namespaces"),
                        "anyone can label their own objects, so objectSelector requires namespaces, names or a"
                                + " namespaceSelector");
            } else if (kinds.isEmpty()) {
                errors.required(
                        spec.at("namespaces"), "specify namespaces, names or both, or kinds or a namespaceSelector");
            }
        }
        kinds.stream()
                .filter(each -> !KIND_NAME_PATTERN.matcher(each).matches())
                .forEach(each -> errors.invalid(spec.at("kinds"), each, "must be a kind, such as Deployment"));
        namespaces.forEach(each ->
                Names.dns1123Label(each).forEach(reason -> errors.invalid(spec.at("namespaces"), each, reason)));
        names.stream()
                .filter(each -> stripWildcard(each).contains("*"))
                .forEach(each -> errors.invalid(spec.at("names"), each, "may only contain * at the end"));
    }

    private static String stripWildcard(String name) {
        return name.endsWith("*") ? name.substring(0, name.length() - 1) : name;
    }

    public boolean isExpired(Instant now) {
        return !now.isBefore(expiresAt);
    }

    boolean covers(PolicyRequest request) {
        return coversNamespace(request)
                && (kinds.isEmpty()
                        || kinds.contains(request.requestVersion().kind().kind()))
                && (names.isEmpty() || matchesName(objectName(request)))
                && (objectSelector == null || objectSelector.matches(objectLabels(request)));
    }

    boolean coversNamespace(PolicyRequest request) {
        return (namespaces.isEmpty() || namespaces.contains(request.namespace()))
                && (namespaceSelector == null
                        || namespaceSelector.isEverything()
                        || (request.hasNamespace() && namespaceSelector.matches(request.namespaceLabels())));
    }

    private boolean matchesName(String object) {
        return names.stream()
                .anyMatch(each -> each.endsWith("*") ? object.startsWith(stripWildcard(each)) : object.equals(each));
    }

    /**
     * Returns the object's name. The request has none if the name is generated, and during mutation neither has the
     * object. Its {@code generateName} then stands for a name that only a prefix can match. Nor has a request to delete a
     * collection, which is reviewed for each object.
     */
    private static String objectName(PolicyRequest request) {
        ObjectNode object = request.operation().equals("DELETE")
                ? request.oldObject(request.requestVersion())
                : request.object(request.requestVersion());
        if (!request.name().isEmpty() || object == null) {
            return request.name();
        }
        Meta meta = Meta.of(object);
        return meta.name().isEmpty() ? meta.generateName() + "?" : meta.name();
    }

    /** Returns the stored labels only for a deletion, so that an update that removes a label is not exempt. */
    private static Map<String, String> objectLabels(PolicyRequest request) {
        Map<String, String> labels = request.labels();
        return labels != null ? labels : Objects.requireNonNullElse(request.oldLabels(), Map.of());
    }

    /**
     * Returns a match condition that is false for exempt objects. CEL has no clock, so the request time is taken from
     * the object's {@code creationTimestamp} or its latest {@code managedFields} entry. A deletion has no timestamp and
     * remains exempt.
     *
     * @throws UnreadableManifestException if the exception has a label selector
     */
    public String toMatchCondition() {
        if (namespaceSelector != null || objectSelector != null) {
            throw new UnreadableManifestException(
                    KIND.kind() + " " + name,
                    "has a label selector, which cannot be exported; use namespaces, names and kinds");
        }
        String meta = "dyn(object != null ? object : oldObject).metadata";
        List<String> all = new ArrayList<>();
        if (!namespaces.isEmpty()) {
            all.add("request.?namespace.orValue('') in "
                    + namespaces.stream().map(Json::quote).toList());
        }
        if (!kinds.isEmpty()) {
            all.add(kindsExpression());
        }
        if (!names.isEmpty()) {
            all.add(names.stream()
                    .map(each -> meta + ".name"
                            + (each.endsWith("*")
                                    ? ".startsWith(" + Json.quote(stripWildcard(each)) + ")"
                                    : " == " + Json.quote(each)))
                    .collect(Collectors.joining(" || ", "(", ")")));
        }
        all.add("([%1$s.?creationTimestamp] + %1$s.?managedFields.orValue([]).map(m, m.?time))".formatted(meta)
                + ".all(t, t.orValue(null) == null || timestamp(t.value()) < timestamp('" + expiresAt + "'))");
        return "!(" + String.join(" && ", all) + ")";
    }

    /** The kind of a request to scale a workload is Scale. */
    private String kindsExpression() {
        String direct =
                "request.kind.kind in " + kinds.stream().map(Json::quote).toList();
        List<String> scaled = Stream.of(Workload.values())
                .map(Workload::resource)
                .filter(each -> AdmissionTarget.findBuiltInKind(each)
                        .filter(kind -> kinds.contains(kind.kind()))
                        .isPresent())
                .map(each -> Json.quote(each.group() + "/" + each.resource()))
                .toList();
        return scaled.isEmpty()
                ? direct
                : "(" + direct + " || request.resource.group + '/' + request.resource.resource in " + scaled + ")";
    }
}
