package io.davit.operator.runtime.reconcile.dependent;

import io.davit.operator.CommonMetadata;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.DeepCopy;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.ObservedMeta;
import io.davit.operator.runtime.apply.Applier;
import io.davit.operator.runtime.apply.ApplyPlan;
import io.davit.operator.runtime.apply.ComponentSettings;
import io.davit.operator.runtime.apply.DesiredObject;
import io.davit.operator.runtime.apply.InvalidResultException;
import io.davit.operator.runtime.apply.Location;
import io.davit.operator.runtime.apply.Ownership;
import io.davit.operator.runtime.apply.OwnershipMetadata;
import io.davit.operator.runtime.event.SecretMask;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.reconcile.step.ArgumentDigest;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.MethodInvoker;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/** Calls a {@code @Desired} method, validates its result and compares it with the caches. It sends no request. */
public record ChangePlanner(
        OperatorPlan plan,
        MethodInvoker invoker,
        ApiClient api,
        OwnershipMetadata metadata,
        Ownership ownership,
        Applier applier,
        DependentCaches caches,
        OptionalKinds optionalKinds,
        @Nullable CommonMetadata commonMetadata) {

    /** Returns the objects that the method wants, as far as its permit and the gate admit them. */
    public List<DesiredObject<?>> call(Arguments arguments, StepScope scope, HasMetadata owner, DesiredRound round)
            throws Exception {
        Step step = arguments.step();
        String method = invoker.qualifiedName(step);
        boolean mayDelete = arguments.permit().allows(Permit.DELETE);
        ComponentSettings declared = ComponentSettings.of(plan, step);
        ComponentSettings settings = mayDelete ? declared : declared.withRecreation(false, declared.cascade());
        IdentityHashMap<HasMetadata, Integer> previousHashes = new IdentityHashMap<>();
        arguments.previousResult().forEach(each -> previousHashes.put((HasMetadata) each, each.hashCode()));
        Object result = invoker.callForValue(arguments, scope);
        previousHashes.forEach((object, hash) -> requireUnmodified(object, hash, method));

        // What was decided without an object, as before its adoption, must not overwrite it.
        List<? extends HasMetadata> previous = step.hasPreviousResultParameter()
                ? List.copyOf(previousHashes.keySet())
                : plan.isReadEarlier(step) ? caches.listDependents(owner, step) : null;
        SingletonSupplier<Long> inputs = SingletonSupplier.of(() -> ArgumentDigest.ofSources(api, plan, step, scope));
        Map<ObjectId, DesiredObject<?>> desired = new LinkedHashMap<>();
        for (Object each : Arguments.asList(result)) {
            if (!(each instanceof HasMetadata returned)) {
                throw InvalidResultException.forNull(method);
            }
            HasMetadata prepared =
                    previousHashes.containsKey(returned) ? returned : prepare(returned, arguments, method);
            HasMetadata object = prepared;
            InformerCache<HasMetadata> cache = caches.cacheFor(Kind.of(object).type());
            UnaryOperator<Key> locate =
                    it -> metadata.location().locate(it, prepared, Key.of(owner), settings.anyNamespace());
            Key key = locate.apply(settings.resolveKey(
                    object,
                    owner,
                    it -> cache.get(locate.apply(it))
                            .filter(live -> metadata.canAdopt(live, owner, settings, returned))
                            .isPresent()));
            if (!previousHashes.containsKey(returned)) {
                Optional<HasMetadata> existing = cache.get(key);
                object = ReturnedObjects.withChecksum(api, plan, arguments, object, existing);
                object = InitContainerOrder.preserve(api, plan.name(), object, existing, owner);
                object = ReturnedObjects.inLiveOrder(api, plan.name(), object, existing);
                object = new AdoptedTemplates(api, metadata).preserve(object, existing, arguments);
                // Only the procedure scales a StatefulSet whose pods are guarded, and it needs the same permit.
                if (!mayDelete && !plan.guardsPodsOf(step) && cache.get(key).orElse(null) instanceof HasMetadata live) {
                    object = ScaleDowns.prevent(api, object, live);
                }
            }
            if (desired.put(
                            new ObjectId(object.getClass(), key),
                            new DesiredObject<>(object, key, owner, settings, previous, method, inputs::obtain, cache))
                    != null) {
                throw new InvalidResultException(
                        "%s returned two objects named %s; give them names".formatted(method, key));
            }
            claim(Kind.of(object), key, method, round.claims());
        }
        return round.gate().admit(arguments, List.copyOf(desired.values()));
    }

    public Change plan(DesiredObject<?> desired) {
        if (optionalKinds.isMissing(desired.object())) {
            return new Change.KindMissing(Kind.of(desired.object()));
        }
        desired.cache().requireKnown(desired.key().namespace());
        HasMetadata live = desired.cache().get(desired.key()).orElse(null);
        if (live != null
                && metadata.canAdopt(live, desired.resource(), desired.settings(), desired.object())
                && ownership.needsAdoption(live, desired.resource(), desired.settings())) {
            return new Change.Adopt(live, desired);
        }
        if (desired.isPreviousResult()) {
            return new Change.None(desired.object());
        }
        ApplyPlan<?> apply = applier.plan(desired);
        return apply.isUpToDate() ? new Change.None(apply.live().orElseThrow()) : new Change.Apply(apply);
    }

    /** Returns the arguments with copies of these objects as the previous result. */
    Arguments withPreviousResult(Arguments arguments, List<? extends HasMetadata> objects) {
        SecretMask.add(arguments.resource(), objects);
        return arguments.withPreviousResult(objects.stream()
                .sorted(InformerCache.BY_NAME)
                .map(object -> DeepCopy.copy(api, object))
                .toList());
    }

    private HasMetadata prepare(HasMetadata returned, Arguments arguments, String method) {
        if (returned.getMetadata() instanceof ObservedMeta) {
            throw new InvalidResultException("%s returned %s, which the operator does not manage; return a new object"
                    .formatted(method, Kind.describe(returned)));
        }
        HasMetadata object = ReturnedObjects.prepareForApply(api, method, arguments, returned);
        return commonMetadata == null
                ? object
                : CommonMetadataWriter.addTo(object, arguments.resource(), commonMetadata, api);
    }

    /** Claims an object for a method that is not called. Returns false if another method has returned it. */
    public boolean tryClaim(Step step, ObjectId object, DesiredRound round) {
        Kind<?> kind = Kind.of(object.type().asSubclass(HasMetadata.class));
        return round.claims().putIfAbsent(claimOf(kind, object.key()), invoker.qualifiedName(step)) == null;
    }

    private String claimOf(Kind<?> kind, Key key) {
        String cluster = metadata.location() instanceof Location.InTarget target ? target.name() : "";
        return cluster + " " + kind.apiVersion() + " " + kind.name() + " " + key;
    }

    private void claim(Kind<?> kind, Key key, String method, Map<String, String> claims) {
        String other = claims.putIfAbsent(claimOf(kind, key), method);
        if (other != null && !other.equals(method)) {
            throw new InvalidResultException("%s and %s both return %s; give them different names"
                    .formatted(other, method, kind.describe(key.namespace(), key.name())));
        }
    }

    /** A previous result is not applied, so a modification of it would be lost. */
    private static void requireUnmodified(HasMetadata object, int hash, String method) {
        if (object.hashCode() != hash) {
            throw new InvalidResultException("%s changed %s, which is a shared cached object; modify a copy: %s.edit()"
                    .formatted(
                            method,
                            Kind.describe(object),
                            Kind.of(object).name().toLowerCase(Locale.ROOT)));
        }
    }
}
