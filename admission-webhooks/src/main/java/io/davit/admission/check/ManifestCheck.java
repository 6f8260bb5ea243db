package io.davit.admission.check;

import io.davit.admission.check.DryRunApiServer.Answer;
import io.davit.admission.check.DryRunApiServer.Resource;
import io.davit.admission.known.KnownObjects;
import io.davit.admission.library.BuiltInPolicies;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.verdict.Action;
import io.davit.admission.verdict.PolicyException;
import io.davit.admission.verdict.PolicyObjects;
import io.davit.admission.verdict.PolicySet;
import io.davit.admission.verdict.ReviewedRequest;
import io.davit.model.GroupVersionKind;
import io.davit.model.meta.Meta;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks manifests against API validation and admission policies. Policies see each object as it would be created:
 * validated, defaulted, and mutated by the mutating policies among the manifests.
 */
public final class ManifestCheck implements AutoCloseable {

    private static final GroupVersionKind DEFINITION =
            new GroupVersionKind("apiextensions.k8s.io", "v1", "CustomResourceDefinition");

    private final DryRunApiServer api = new DryRunApiServer();

    /**
     * Checks manifests.
     *
     * @param policies policies, bindings and parameters, in addition to those among the manifests
     * @throws io.davit.admission.manifest.UnreadableManifestException if one of the policies is invalid
     */
    public List<CheckedManifest> check(Collection<Manifest> policies, Collection<Manifest> manifests) {
        Map<Manifest, Answer> applied = new IdentityHashMap<>();
        manifests.stream().filter(each -> comesFirst(each.kind())).forEach(each -> applied.put(each, apply(each)));
        List<Manifest> judging = new ArrayList<>();
        policies.forEach(each -> judging.add(required(each)));
        List<Manifest> all =
                Stream.concat(policies.stream(), manifests.stream()).toList();
        PolicyObjects.missingBindings(all, Action.Deny).forEach(each -> judging.add(added(each)));
        List<Rehearsed> rehearsed = manifests.stream()
                .map(each ->
                        new Rehearsed(each, Objects.requireNonNullElseGet(applied.get(each), () -> rehearse(each))))
                .toList();
        List<Manifest> accepted = rehearsed.stream()
                .filter(each -> each.answer().isOk())
                .map(each -> new Manifest(
                        each.manifest().file(),
                        each.manifest().line(),
                        each.answer().body()))
                .toList();
        judging.addAll(accepted);
        PolicySet set = new PolicySet(judging, BuiltInPolicies.JAVA, Clock.systemUTC());
        KnownObjects known =
                KnownObjects.of(accepted.stream().map(Manifest::object).toList());
        return rehearsed.stream()
                .map(each -> new CheckedManifest(each.manifest(), findings(each.manifest(), each.answer(), set, known)))
                .toList();
    }

    /** Creates the binding in the API server, where mutating policies are applied. */
    private Manifest added(Manifest binding) {
        if (comesFirst(binding.kind())) {
            apply(binding);
        }
        return binding;
    }

    private record Rehearsed(Manifest manifest, Answer answer) {}

    /** Returns whether other objects depend on this kind: CRDs, namespaces and mutating policies. */
    private static boolean comesFirst(GroupVersionKind kind) {
        return kind.equals(DEFINITION)
                || kind.equals(KnownObjects.NAMESPACE)
                || kind.kind().startsWith(PolicyObjects.MUTATING);
    }

    /** Returns a policy, binding or parameter with its defaults, which affect its meaning. */
    private Manifest required(Manifest policy) {
        Answer answer = comesFirst(policy.kind()) ? apply(policy) : rehearse(policy);
        if (!answer.isOk()) {
            throw policy.refused(answer.message());
        }
        return new Manifest(policy.file(), policy.line(), answer.body());
    }

    private Answer apply(Manifest manifest) {
        Resource resource = api.resource(manifest.kind());
        if (resource == null) {
            return Answer.UNKNOWN_KIND;
        }
        return manifest.kind().equals(DEFINITION)
                ? define(resource.path(""), manifest.object())
                : api.apply(resource.path(""), manifest.object());
    }

    /** Creates a CRD without its conversion webhook, so that a manifest cannot trigger outbound requests. */
    private Answer define(String path, ObjectNode definition) {
        Answer answer = api.rehearse(path, definition);
        if (!answer.isOk()) {
            return answer;
        }
        ObjectNode alone = definition.deepCopy();
        if (alone.get("spec") instanceof ObjectNode spec) {
            spec.remove("conversion");
        }
        Answer applied = api.apply(path, alone);
        return applied.isOk() ? api.awaitDefinition(Meta.of(definition).name()) : applied;
    }

    private Answer rehearse(Manifest manifest) {
        if (manifest.kind().equals(PolicyException.KIND)) {
            return new Answer(HttpURLConnection.HTTP_OK, manifest.object());
        }
        Resource resource = api.resource(manifest.kind());
        if (resource == null) {
            return Answer.UNKNOWN_KIND;
        }
        if (!resource.namespaced()) {
            return api.rehearse(resource.path(""), manifest.object());
        }
        String namespace = Meta.of(manifest.object()).namespace();
        Answer home = api.namespace(namespace.isEmpty() ? "default" : namespace);
        return home.isOk() ? api.rehearse(resource.path(Meta.of(home.body()).name()), manifest.object()) : home;
    }

    private List<Finding> findings(Manifest manifest, Answer answer, PolicySet policies, KnownObjects known) {
        if (manifest.kind().equals(PolicyException.KIND)) {
            return List.of();
        }
        Resource resource = api.resource(manifest.kind());
        if (resource == null) {
            return List.of(new Finding(
                    "",
                    false,
                    "not checked: unknown kind " + manifest.kind().kind() + " in "
                            + manifest.kind().apiVersion() + "; add its CustomResourceDefinition"));
        }
        if (!answer.isOk()) {
            return List.of(new Finding("", true, answer.message()));
        }
        ReviewedRequest request = ReviewedRequest.creating(
                resource.resource(),
                answer.body(),
                namespace -> api.namespace(namespace).body());
        return policies.judge(request, known).stream()
                .flatMap(result -> result.counting().stream()
                        .map(each -> new Finding(result.policy(), each.action() == Action.Deny, each.message())))
                .distinct()
                .toList();
    }

    @Override
    public void close() {
        api.close();
    }
}
