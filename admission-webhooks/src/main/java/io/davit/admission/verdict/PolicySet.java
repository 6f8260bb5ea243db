package io.davit.admission.verdict;

import io.davit.admission.builtin.AdmissionTarget;
import io.davit.admission.image.ImageVerifier;
import io.davit.admission.known.KnownObjects;
import io.davit.admission.known.ParamResolver;
import io.davit.admission.known.RequiredObjects;
import io.davit.admission.manifest.Manifest;
import io.davit.model.GroupResource;
import io.davit.model.meta.Meta;
import io.davit.policy.BoundPolicy;
import io.davit.policy.MatchConstraints;
import io.davit.policy.MutatingPolicy;
import io.davit.policy.ParamKind;
import io.davit.policy.ParamReference;
import io.davit.policy.PoliciesByResource;
import io.davit.policy.Policy;
import io.davit.policy.PolicyBinding;
import io.davit.policy.PolicyRequest;
import io.davit.policy.ValidatingPolicy;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** A compiled, thread-safe set of policies with their bindings, exceptions and parameters. */
public final class PolicySet {

    private final List<Validator> validators = new ArrayList<>();
    private final List<Mutator> mutators;
    private final PoliciesByResource<Validator> validatorsByResource;
    private final PoliciesByResource<Mutator> mutatorsByResource;
    private final Map<String, List<PolicyException>> exceptionsByPolicy = new HashMap<>();
    private final Map<String, String> warnings = new TreeMap<>();
    private final KnownObjects suppliedObjects;
    private final Clock clock;

    /** Compiles policies for use outside the webhook service, where no image can be verified. */
    public PolicySet(Collection<Manifest> manifests, Collection<? extends JavaPolicy> java, Clock clock) {
        this(manifests, java, clock, ImageVerifier.offline());
    }

    /**
     * Compiles the policies. A policy without a binding has no effect.
     *
     * @param manifests defaulted policies and bindings, exceptions, and potential parameters
     * @param java the Java policies that bindings may reference
     * @param clock determines which exceptions have expired
     * @throws io.davit.admission.manifest.UnreadableManifestException if an exception or annotation is invalid
     */
    public PolicySet(
            Collection<Manifest> manifests, Collection<? extends JavaPolicy> java, Clock clock, ImageVerifier images) {
        List<ObjectNode> objects = manifests.stream()
                .map(Lookups::withPlaceholders)
                .map(Manifest::object)
                .toList();
        List<BoundPolicy<ValidatingPolicy>> celPolicies =
                bindPolicies(objects, PolicyObjects.VALIDATING_KIND, ValidatingPolicy::of);
        Map<String, PolicyOptions> options = parseOptions(manifests, PolicyObjects.VALIDATING_KIND, images);
        celPolicies.forEach(each -> validators.add(Validator.CelValidator.of(
                each, options.getOrDefault(each.policy().name(), PolicyOptions.NONE))));
        Map<String, List<PolicyBinding>> bindings = bindingsByPolicyName(objects, PolicyObjects.VALIDATING_KIND);
        // A CEL policy overrides a Java policy of the same name.
        celPolicies.forEach(each -> bindings.remove(each.policy().name()));
        for (JavaPolicy each : java) {
            List<PolicyBinding> policyBindings = bindings.get(each.name());
            if (policyBindings != null) {
                validators.add(Validator.JavaValidator.of(each, policyBindings));
            }
        }
        validators.sort(Comparator.comparing(Validator::name));
        Map<String, PolicyOptions> mutatorOptions = parseOptions(manifests, PolicyObjects.MUTATING_KIND, images);
        mutators = bindPolicies(objects, PolicyObjects.MUTATING_KIND, MutatingPolicy::of).stream()
                .map(each -> new Mutator(
                        each, mutatorOptions.getOrDefault(each.policy().name(), PolicyOptions.NONE)))
                .collect(Collectors.toCollection(ArrayList::new));
        celPolicies.forEach(each ->
                addImageSignatures(each, options.getOrDefault(each.policy().name(), PolicyOptions.NONE)));
        validatorsByResource = new PoliciesByResource<>(validators, Validator::constraints);
        mutatorsByResource = new PoliciesByResource<>(mutators, Mutator::constraints);
        manifests.stream()
                .filter(each -> each.kind().equals(PolicyException.KIND))
                .map(PolicyException::of)
                .forEach(exception -> exception
                        .policies()
                        .forEach(policy -> exceptionsByPolicy
                                .computeIfAbsent(policy, any -> new ArrayList<>())
                                .add(exception)));
        objects.stream()
                .filter(PolicyObjects::isPolicy)
                .forEach(each -> Stream.concat(
                                SubresourceBypass.findWarnings(each, AdmissionTarget.builtIn()).stream(),
                                UnknownAnnotations.findWarnings(each).stream())
                        .forEach(warning -> warnings.merge(Meta.of(each).name(), warning, "%s; %s"::formatted)));
        this.suppliedObjects = KnownObjects.of(objects);
        this.clock = clock;
    }

    private PolicySet(List<PolicySet> parts) {
        mutators = parts.stream()
                .flatMap(part -> part.mutators.stream())
                .sorted(Mutator.INVOCATION_ORDER)
                .toList();
        for (PolicySet part : parts) {
            validators.addAll(part.validators);
            warnings.putAll(part.warnings);
            part.exceptionsByPolicy.forEach((policy, policyExceptions) -> exceptionsByPolicy
                    .computeIfAbsent(policy, any -> new ArrayList<>())
                    .addAll(policyExceptions));
        }
        validators.sort(Comparator.comparing(Validator::name));
        validatorsByResource = new PoliciesByResource<>(validators, Validator::constraints);
        mutatorsByResource = new PoliciesByResource<>(mutators, Mutator::constraints);
        suppliedObjects = parts.getFirst().suppliedObjects;
        clock = parts.getFirst().clock;
    }

    private void addImageSignatures(BoundPolicy<ValidatingPolicy> bound, PolicyOptions options) {
        ImageSignatures signatures = options.signatures();
        if (signatures != null) {
            signatures
                    .findRegistryWarning()
                    .ifPresent(warning -> warnings.put(bound.policy().name(), warning));
            if (signatures.rule().pinsDigests()) {
                mutators.add(new Mutator(signatures.digestPinningPolicy(bound), options));
            }
        }
    }

    /** Returns a set that also has the policies and exceptions of others, but not their parameters. Compiles nothing. */
    public PolicySet mergedWith(Collection<PolicySet> others) {
        return new PolicySet(Stream.concat(Stream.of(this), others.stream()).toList());
    }

    /** Validates the annotations of the policies of a kind, and returns them by policy name. */
    private static Map<String, PolicyOptions> parseOptions(
            Collection<Manifest> manifests, String kind, ImageVerifier images) {
        Map<String, PolicyOptions> options = new HashMap<>();
        for (Manifest each : manifests) {
            if (PolicyObjects.isKind(each.object(), kind)) {
                options.put(Meta.of(each.object()).name(), PolicyOptions.of(each, images));
            }
        }
        return options;
    }

    /** Returns the bound policies sorted by name, which is the API server's evaluation order. */
    private static <P extends Policy> List<BoundPolicy<P>> bindPolicies(
            List<ObjectNode> objects, String kind, Function<ObjectNode, P> reader) {
        Map<String, List<PolicyBinding>> bindings = bindingsByPolicyName(objects, kind);
        return objects.stream()
                .filter(each -> PolicyObjects.isKind(each, kind)
                        && bindings.containsKey(Meta.of(each).name()))
                .map(reader)
                .sorted(Comparator.comparing(Policy::name))
                .map(policy -> new BoundPolicy<>(policy, bindings.getOrDefault(policy.name(), List.of())))
                .toList();
    }

    private static Map<String, List<PolicyBinding>> bindingsByPolicyName(List<ObjectNode> objects, String kind) {
        return objects.stream()
                .filter(each -> PolicyObjects.isKind(each, kind + PolicyObjects.BINDING_KIND_SUFFIX))
                .map(PolicyBinding::of)
                .sorted(Comparator.comparing(PolicyBinding::name))
                .collect(Collectors.groupingBy(PolicyBinding::policyName, HashMap::new, Collectors.toList()));
    }

    /** Evaluates the validating policies that match a request, in order of name. */
    public List<Result> validate(PolicyRequest request, KnownObjects knownObjects) {
        return validate(request, knownObjects, any -> true);
    }

    /** Evaluates only the policies whose match constraints satisfy the predicate. */
    public List<Result> validate(
            PolicyRequest request, KnownObjects knownObjects, Predicate<MatchConstraints> selected) {
        int evictions = knownObjects.evictions();
        ParamResolver params = paramResolver(knownObjects);
        List<Result> results = new ArrayList<>();
        for (Validator validator : validatorsByResource.candidatesFor(
                request.requestVersion().resource().groupResource())) {
            if (!selected.test(validator.constraints())) {
                continue;
            }
            long startTime = System.nanoTime();
            PolicyRequest subject = validator.effectiveRequest(request);
            Validator.ResultBeforeExceptions rawResult = validator.evaluate(subject, params);
            if (rawResult != null) {
                List<Result.Violation> violations = rawResult.violations();
                String exception = "";
                if (!violations.isEmpty()) {
                    ExistingViolations existing = new ExistingViolations(validator, request, params);
                    violations = existing.downgradeToWarnings(violations);
                    Predicate<PolicyException> applies = each -> applies(
                            each, request, subject, owner -> existing.inheritsException(owner, rawResult.violations()));
                    exception = findActiveException(validator.name(), applies);
                    if (exception.isEmpty()) {
                        violations = noteExpiredException(validator.name(), applies, violations);
                    }
                }
                results.add(new Result(
                        validator.name(),
                        violations,
                        exception,
                        rawResult.annotations(),
                        System.nanoTime() - startTime));
            }
        }
        return knownObjects.evictions() == evictions ? results : validate(request, knownObjects, selected);
    }

    /**
     * Returns the name of the exception that exempts a request from a policy, or an empty string. A pod template is
     * exempt if its workload or its pods are, and an object is exempt if one of its {@link WorkloadOwnerResolver} is.
     */
    public String findException(String policy, PolicyRequest request, PolicyRequest subject) {
        return findActiveException(
                policy,
                each -> applies(each, request, subject, owner -> owner.isVerified() && owner.hasCurrentPodSpec()));
    }

    private String findActiveException(String policy, Predicate<PolicyException> applies) {
        for (PolicyException each : exceptionsFor(policy)) {
            if (!each.isExpired(clock.instant()) && applies.test(each)) {
                return each.name();
            }
        }
        return "";
    }

    private List<Result.Violation> noteExpiredException(
            String policy, Predicate<PolicyException> applies, List<Result.Violation> violations) {
        for (PolicyException exception : exceptionsFor(policy)) {
            if (exception.isExpired(clock.instant()) && applies.test(exception)) {
                String note = "the exception " + exception.name() + " expired at " + exception.expiresAt();
                return violations.stream()
                        .map(each -> each.action() == Action.Deny ? each.withNote(note) : each)
                        .toList();
            }
        }
        return violations;
    }

    private static boolean applies(
            PolicyException exception,
            PolicyRequest request,
            PolicyRequest subject,
            Predicate<WorkloadOwnerResolver.Owner> isInheritable) {
        return exception.coversNamespace(request)
                && (exception.covers(request)
                        || exception.covers(subject)
                        || exception.covers(ReviewedRequest.resolveParent(request))
                        || ReviewedRequest.resolveOwners(request).stream()
                                .anyMatch(
                                        owner -> coversOwner(exception, owner, request) && isInheritable.test(owner)));
    }

    private static boolean coversOwner(
            PolicyException exception, WorkloadOwnerResolver.Owner owner, PolicyRequest request) {
        PolicyRequest workload = owner.createRequest(request);
        return exception.covers(workload)
                || Stream.ofNullable(owner.workload().podCreateRequest(workload))
                        .anyMatch(exception::covers);
    }

    private List<PolicyException> exceptionsFor(String policy) {
        return exceptionsByPolicy.getOrDefault(policy, List.of());
    }

    public List<PolicyScope> validatingScopes() {
        return validators.stream()
                .flatMap(each -> PolicyScope.of(each, exceptionsFor(each.name())))
                .toList();
    }

    public List<PolicyScope> mutatingScopes(Predicate<Mutator> selected) {
        return mutators.stream()
                .filter(selected)
                .flatMap(each -> PolicyScope.of(each.boundPolicy(), each.options(), exceptionsFor(each.name())))
                .toList();
    }

    /** Returns the mutating policies that may match a resource, in invocation order. */
    public List<Mutator> mutators(GroupResource resource) {
        return mutatorsByResource.candidatesFor(resource);
    }

    public ParamResolver paramResolver(KnownObjects knownObjects) {
        return new ParamResolver(suppliedObjects, knownObjects);
    }

    /** Returns the match constraints of the validating policies, by name. */
    public SortedMap<String, MatchConstraints> validatingConstraints() {
        SortedMap<String, MatchConstraints> all = new TreeMap<>();
        validators.forEach(each -> all.put(each.name(), each.constraints()));
        return all;
    }

    /** Returns the names of the validating policies that scans leave out. */
    public List<String> unscannedPolicyNames() {
        return validators.stream()
                .filter(each -> !each.options().isScanned())
                .map(Validator::name)
                .toList();
    }

    /** Returns the mutating policies, in invocation order. */
    public List<Mutator> mutatingPolicies() {
        return Collections.unmodifiableList(mutators);
    }

    /** Returns the names of the policies that verify image signatures. */
    public List<String> imagePolicyNames() {
        return validators.stream()
                .filter(each -> each.options().signatures() != null)
                .map(Validator::name)
                .toList();
    }

    /** Returns the reason why the images of a registry that a policy names cannot be verified. */
    public Optional<String> findRegistryProblem() {
        return validators.stream()
                .flatMap(each -> Stream.ofNullable(each.options().signatures()))
                .flatMap(each -> each.findRegistryWarning().stream())
                .findFirst();
    }

    /** Returns the names of the validating and mutating policies. */
    public Set<String> policyNames() {
        return Stream.concat(
                        validators.stream().map(Validator::name),
                        mutators.stream().map(Mutator::name))
                .collect(Collectors.toSet());
    }

    /** Returns the ways in which valid policies can be bypassed, by policy name. */
    public Map<String, String> warnings() {
        return Collections.unmodifiableMap(warnings);
    }

    public List<PolicyException> exceptions() {
        return exceptionsByPolicy.values().stream()
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    /** Returns the disjoint sets of additional cluster objects that the policies read. */
    public Set<RequiredObjects> requiredObjects() {
        Set<RequiredObjects> required = new LinkedHashSet<>(List.of(new RequiredObjects(KnownObjects.NAMESPACE, "")));
        required.addAll(referencedObjects());
        Set<RequiredObjects> all = Set.copyOf(required);
        required.removeIf(each -> !each.namespace().isEmpty() && all.contains(new RequiredObjects(each.kind(), "")));
        return required;
    }

    /** Returns the cluster objects that the policies take into account if they can be read. */
    public Set<RequiredObjects> optionalObjects() {
        return validators.stream().anyMatch(each -> each.options().usesLimitRanges())
                ? Set.of(new RequiredObjects(LimitRanges.KIND, ""))
                : Set.of();
    }

    /** Returns the parameters and lookups of the policies, which may overlap. */
    public Set<RequiredObjects> referencedObjects() {
        Set<RequiredObjects> required = new LinkedHashSet<>();
        for (Validator validator : validators) {
            switch (validator) {
                case Validator.CelValidator cel -> {
                    addParams(cel.boundPolicy(), required);
                    cel.options().lookups().byName().values().forEach(each -> required.add(each.requiredObjects()));
                }
                case Validator.JavaValidator java ->
                    java.policy().reads().forEach(kind -> required.add(new RequiredObjects(kind, "")));
            }
        }
        for (Mutator mutator : mutators) {
            addParams(mutator.boundPolicy(), required);
            mutator.options().lookups().byName().values().forEach(each -> required.add(each.requiredObjects()));
        }
        return required;
    }

    private void addParams(BoundPolicy<?> bound, Set<RequiredObjects> required) {
        ParamKind kind = bound.policy().paramKind();
        for (PolicyBinding binding : bound.bindings()) {
            ParamReference reference = binding.paramRef();
            if (kind != null
                    && reference != null
                    && !ParamResolver.isResolvableOffline(suppliedObjects, kind.kind(), reference)) {
                required.add(new RequiredObjects(kind.kind(), reference.namespace()));
            }
        }
    }
}
