package io.davit.registry.subresource;

import io.davit.kinds.codec.KindCodec;
import io.davit.kinds.type.BuiltInSchemas;
import io.davit.model.GroupVersionKind;
import io.davit.model.error.ApiException;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.patch.fields.FieldSet;
import io.davit.patch.fields.Values;
import io.davit.patch.managed.ManagedFields;
import io.davit.patch.managed.Manager;
import io.davit.patch.managed.ScaleOwnership;
import io.davit.patch.managed.SingleVersion;
import io.davit.patch.managed.Versions;
import io.davit.patch.typed.Type;
import io.davit.registry.meta.ObjectMetaValidation;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.Body;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.Decoded;
import io.davit.registry.resource.ScalePaths;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.resource.TreeCodec;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.write.AppliedBody;
import io.davit.registry.write.ObjectUpdaters;
import io.davit.registry.write.Patch;
import io.davit.registry.write.Precondition;
import io.davit.registry.write.StrictDecoding;
import io.davit.registry.write.SubresourceView;
import io.davit.registry.write.WriteOptions;
import io.davit.registry.write.WriteResult;
import io.davit.registry.write.Writer;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The {@code scale} subresource, which reads and writes replica counts.
 *
 * @see <a href="https://kubernetes.io/docs/reference/kubernetes-api/workload-resources/scale-v1/">Scale</a>
 */
public final class ScaleSubresource {

    public static final GroupVersionKind KIND = new GroupVersionKind("autoscaling", "v1", "Scale");

    private static final Versions SCALE_VERSIONS =
            new SingleVersion(KIND.apiVersion(), Type.builtIn(BuiltInSchemas.schemaFor(KIND)), new FieldSet());
    private static final ObjectNode EMPTY_SCALE =
            requireCodec().decode(Json.object()).object();

    private static final TreeCodec TREE_CODEC = new TreeCodec() {
        @Override
        public Decoded decode(ObjectNode tree) {
            return toDecoded(requireCodec().decode(tree));
        }

        @Override
        public ObjectNode inApiFieldOrder(ObjectNode object) {
            return requireCodec().orderFields(object);
        }

        @Override
        public String coerceOrDescribeError(ObjectNode patched) {
            return requireCodec().coerceOrGetError(patched);
        }
    };

    private final Writer writer;
    private final Catalog catalog;

    public ScaleSubresource(Writer writer, Catalog catalog) {
        this.writer = writer;
        this.catalog = catalog;
    }

    /** Returns an object's serialized Scale. */
    public byte[] renderScale(ResourceTarget target, CachedObject cached) {
        ObjectNode object = Json.parseObject(target.servedVersion().render(cached));
        return Json.bytes(ScaleConverter.toScale(
                object,
                requireScalePaths(target),
                target.servedVersion().definition().isCustomResource()));
    }

    /** A PUT of a Scale. */
    public WriteResult replace(ResourceTarget target, Body body, WriteOptions options) {
        Decoded read = toDecoded(body.decode(requireCodec()));
        StrictDecoding.reportErrors(KIND, read, options);
        ObjectNode sent = read.object();
        ObjectUpdaters.requireNameMatchesUrl(target, sent);
        return updateScale(target, scale -> sent.deepCopy(), options);
    }

    /** A PATCH of a Scale. */
    public WriteResult patch(ResourceTarget target, Patch patch, WriteOptions options) {
        AtomicBoolean first = new AtomicBoolean(true);
        return updateScale(
                target,
                scale -> {
                    ObjectNode patched = ObjectUpdaters.applyPatch(
                                    TREE_CODEC, patch, scale, options, first.getAndSet(false))
                            .object();
                    ObjectUpdaters.requireNameMatchesUrl(target, patched);
                    return patched;
                },
                options);
    }

    /**
     * Handles a server-side apply of a Scale.
     *
     * @param force whether to take ownership of the replicas field on conflict
     */
    public WriteResult apply(ResourceTarget target, AppliedBody body, boolean force, WriteOptions options) {
        String now = writer.currentTimestamp();
        Manager applier = Manager.applier(options.fieldManager(), KIND.apiVersion(), target.subresource());
        return updateScale(
                target,
                scale -> {
                    body.requireKind(KIND);
                    ObjectNode merged = ManagedFields.apply(
                            scale, body.object(), EMPTY_SCALE.deepCopy(), SCALE_VERSIONS, applier, force, now);
                    body.reportStrictErrors(options);
                    if (target.servedVersion().definition().isCustomResource() && hasChanged(scale, merged)) {
                        throw ApiException.badRequest(
                                "the scale of a custom resource does not support server-side apply:"
                                        + " update or patch it, or apply the resource itself");
                    }
                    ObjectNode applied = requireCodec().decode(merged).object();
                    ObjectUpdaters.requireNameMatchesUrl(target, applied);
                    return applied;
                },
                options.withoutFieldManager());
    }

    /** Returns whether anything other than the managed fields changed. */
    private static boolean hasChanged(ObjectNode scale, ObjectNode merged) {
        ObjectNode before = scale.deepCopy();
        ObjectNode after = merged.deepCopy();
        Meta.of(before).node().remove("managedFields");
        Meta.of(after).node().remove("managedFields");
        return !Values.same(before, after);
    }

    private static Decoded toDecoded(io.davit.kinds.codec.DecodedObject decoded) {
        return new Decoded(decoded.object(), decoded.warnings(), decoded.strictErrorMessage());
    }

    private WriteResult updateScale(ResourceTarget target, UnaryOperator<ObjectNode> change, WriteOptions options) {
        ScalePaths paths = requireScalePaths(target);
        WriteResult writeResult = writer.update(
                target,
                object -> Decoded.withoutErrors(applyScale(target, object, paths, change, options)),
                Precondition.NONE,
                false,
                scaleView(target, paths),
                options.withoutFieldManager());
        ObjectNode object = Json.parseObject(writeResult.json());
        return new WriteResult(Json.bytes(ScaleConverter.toScale(object, paths, false)), false);
    }

    private static SubresourceView scaleView(ResourceTarget target, ScalePaths paths) {
        return new SubresourceView() {
            @Override
            public ObjectNode extractFrom(ObjectNode served) {
                return ScaleConverter.toScale(served, paths, false);
            }

            @Override
            public void mergeInto(ObjectNode served, ObjectNode scale) {
                ScaleConverter.setReplicas(served, paths, validateAndGetReplicas(target, scale));
            }
        };
    }

    /** Applies the change to the object's Scale, and returns the object with the resulting replica count. */
    private ObjectNode applyScale(
            ResourceTarget target,
            ObjectNode object,
            ScalePaths paths,
            UnaryOperator<ObjectNode> change,
            WriteOptions options) {
        ScaleOwnership owners = replicasOwnership(target, object);
        ObjectNode before = ScaleConverter.toScale(object, paths, false);
        Meta.of(before).node().set("managedFields", owners.ofScale());
        ObjectNode scale = change.apply(before.deepCopy());
        BodyNamespace.requireMatchesUrl(target, scale);
        if (!target.servedVersion().definition().isCustomResource()) {
            FieldErrors errors = new FieldErrors();
            ObjectMetaValidation.validateScale(Meta.of(scale), errors);
            if (!errors.isEmpty()) {
                throw ApiException.invalid(KIND.group(), KIND.kind(), target.name(), errors.causes());
            }
        }
        if (!options.fieldManager().isEmpty()) {
            Manager updater = Manager.updater(options.fieldManager(), KIND.apiVersion(), target.subresource());
            ManagedFields.update(before, scale, SCALE_VERSIONS, updater, writer.currentTimestamp());
        }
        if (ScaleConverter.hasUidMismatch(scale, object)) {
            throw ApiException.conflict(
                    target.groupResource(),
                    target.name(),
                    "StorageError: invalid object, Code: 4, Key: " + target.key()
                            + ", ResourceVersion: 0, AdditionalErrorMsg: Precondition failed: UID in precondition: "
                            + Meta.of(scale).uid() + ", UID in object meta: "
                            + Meta.of(object).uid());
        }
        int replicas = validateAndGetReplicas(target, scale);
        String version = Meta.of(scale).resourceVersion();
        if (!version.isEmpty()) {
            Meta.of(object).resourceVersion(version);
        }
        ScaleConverter.setReplicas(object, paths, replicas);
        ArrayNode managers = owners.ofObject(
                scale.path("metadata").path("managedFields"),
                target.servedVersion().definition().kind().apiVersion());
        if (managers.isEmpty()) {
            Meta.of(object).node().remove("managedFields");
        } else {
            Meta.of(object).node().set("managedFields", managers);
        }
        return object;
    }

    private static int validateAndGetReplicas(ResourceTarget target, ObjectNode scale) {
        int replicas = ScaleConverter.specReplicas(scale);
        // a custom resource is validated against its whole schema when it is written
        if (replicas < 0 && !target.servedVersion().definition().isCustomResource()) {
            FieldErrors errors = new FieldErrors();
            errors.invalid(FieldPath.of("spec", "replicas"), replicas, "must be greater than or equal to 0");
            throw ApiException.invalid(KIND.group(), KIND.kind(), target.name(), errors.causes());
        }
        return replicas;
    }

    /** Returns the managers of the replicas field, whose path may differ between versions. */
    private ScaleOwnership replicasOwnership(ResourceTarget target, ObjectNode object) {
        Map<String, FieldSet> replicas = new HashMap<>();
        for (ServedVersion servedVersion : catalog.all()) {
            if (servedVersion.groupResource().equals(target.groupResource())) {
                ScalePaths paths = servedVersion.codec().scalePaths();
                replicas.put(
                        servedVersion.definition().kind().apiVersion(),
                        paths == null ? new FieldSet() : FieldSet.ofFields(String.join(".", paths.specReplicas())));
            }
        }
        return ScaleOwnership.of(object.path("metadata").path("managedFields"), replicas);
    }

    private static ScalePaths requireScalePaths(ResourceTarget target) {
        ScalePaths paths = target.servedVersion().codec().scalePaths();
        if (paths == null) {
            throw ApiException.notFound(target.groupResource(), target.name());
        }
        return paths;
    }

    private static KindCodec requireCodec() {
        KindCodec codec = KindCodec.forKind(KIND);
        if (codec == null) {
            throw new IllegalStateException("no types for " + KIND);
        }
        return codec;
    }
}
