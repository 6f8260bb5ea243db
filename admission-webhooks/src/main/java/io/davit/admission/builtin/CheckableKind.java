package io.davit.admission.builtin;

import io.davit.builtin.BuiltInKinds;
import io.davit.builtin.kind.BuiltInKind;
import io.davit.kinds.Converter;
import io.davit.kinds.codec.DecodedObject;
import io.davit.kinds.codec.KindCodec;
import io.davit.model.GroupVersionKind;
import io.davit.model.error.ApiException;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.meta.Meta;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/** A built-in kind, in a version that can be defaulted and validated without conversion. */
public record CheckableKind(BuiltInKind kind, KindCodec codec) {

    private static final Map<GroupVersionKind, BuiltInKind> KINDS = BuiltInKinds.load().all().stream()
            .filter(kind -> kind.converter().equals(Converter.IDENTITY))
            .collect(Collectors.toMap(kind -> kind.definition().kind(), kind -> kind, (first, other) -> first));

    public static Optional<CheckableKind> of(GroupVersionKind kind) {
        return Optional.ofNullable(KINDS.get(kind))
                .flatMap(builtInKind -> Optional.ofNullable(KindCodec.forKind(kind))
                        .map(codec -> new CheckableKind(builtInKind, codec)));
    }

    public boolean isNamespaced() {
        return kind.definition().namespaced();
    }

    /**
     * Returns a copy with defaults applied. Fields of newer Kubernetes releases are preserved.
     *
     * @throws ApiException if a field has the wrong type
     */
    public ObjectNode withDefaults(ObjectNode object) {
        codec.decode(object);
        ObjectNode copy = object.deepCopy();
        kind.strategy().setDefaults(copy);
        return copy;
    }

    /**
     * Returns a copy as the API server would create it.
     *
     * @throws ApiException if the object has unknown fields or is invalid
     */
    public ObjectNode validate(ObjectNode object) {
        DecodedObject decoded = codec.decode(object);
        decoded.requireNoStrictErrors();
        ObjectNode defaulted = decoded.object();
        kind.strategy().setDefaults(defaulted);
        kind.strategy().prepareForCreate(defaulted);
        FieldErrors errors = new FieldErrors();
        String name = Meta.of(defaulted).name();
        kind.strategy()
                .checkName(name, false)
                .forEach(reason -> errors.invalid(FieldPath.of("metadata", "name"), name, reason));
        kind.strategy().validate(defaulted, errors);
        if (!errors.isEmpty()) {
            throw ApiException.invalid(codec.kind().group(), codec.kind().kind(), name, errors.causes());
        }
        return defaulted;
    }
}
