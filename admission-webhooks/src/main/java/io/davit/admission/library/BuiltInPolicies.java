package io.davit.admission.library;

import io.davit.admission.manifest.Manifest;
import io.davit.admission.manifest.Manifests;
import io.davit.admission.manifest.UnreadableManifestException;
import io.davit.admission.verdict.Action;
import io.davit.admission.verdict.JavaPolicy;
import io.davit.admission.verdict.PolicyObjects;
import io.davit.kinds.codec.YamlBody;
import io.davit.model.meta.Meta;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The library of built-in policies. */
public final class BuiltInPolicies {

    /** The default set, suitable for nearly every cluster. */
    public static final List<String> DEFAULT_POLICIES = List.of(
            "cluster-admin-bindings",
            "escalating-rights",
            "external-addresses",
            "image-tags",
            "ingress-certificates",
            "memory-limits",
            "passwords-in-manifests",
            "pod-security-baseline",
            "readiness-probes",
            "resource-requests",
            "several-replicas",
            "wildcard-rights");

    /** The policies implemented in Java. */
    public static final List<JavaPolicy> JAVA_POLICIES = List.of(new IngressHosts());

    /** The parameter that selects the version of the Pod Security Standards, such as {@code v1.30}. */
    public static final String POD_SECURITY_VERSION = "podSecurityVersion";

    /** Stricter policies, and those that need parameters. */
    private static final List<String> OPTIONAL_POLICIES = List.of(
            "host-access",
            "image-digests",
            "image-registries",
            "ingress-hosts",
            "pod-security-restricted",
            "priority-classes",
            "required-labels");

    private static final String BASELINE = "pod-security-baseline";

    /** This standard includes the baseline one. */
    private static final String RESTRICTED = "pod-security-restricted";

    private static final List<String> SYSTEM_NAMESPACES = List.of("kube-system", "kube-public", "kube-node-lease");
    private static final Pattern VERSION = Pattern.compile("v?1\\.(?<minor>2[5-9]|[3-9]\\d)");

    private BuiltInPolicies() {}

    public static List<String> names() {
        return Stream.concat(DEFAULT_POLICIES.stream(), OPTIONAL_POLICIES.stream())
                .sorted()
                .toList();
    }

    /** Returns a policy with its examples and matching parameters. */
    public static TestedPolicy withExamples(String name) {
        List<Manifest> manifests = Stream.concat(
                        policyWithBinding(name, Action.Deny).stream(), exampleParameters(name).stream())
                .map(object -> new Manifest(name, 1, object))
                .toList();
        List<Manifest> bad = new ArrayList<>(readManifests(name + "/bad.yaml"));
        if (name.equals(RESTRICTED)) {
            bad.addAll(readManifests(BASELINE + "/bad.yaml"));
        }
        return new TestedPolicy(name, manifests, readManifests(name + "/good.yaml"), bad, List.of());
    }

    /**
     * Returns the selected policies, their bindings, and a ConfigMap for each parameter that has a value. A policy
     * without its parameter has no effect.
     *
     * @param actions the action by policy name
     * @throws UnreadableManifestException if a policy or parameter is unknown
     */
    public static List<Manifest> manifestsFor(Map<String, Action> actions, Map<String, String> parameters) {
        rejectUnknown(parameters.keySet());
        List<Manifest> all = new ArrayList<>();
        actions.forEach((name, action) -> {
            List<ObjectNode> objects = new ArrayList<>(policyWithBinding(name, action));
            Action baseline = actions.get(BASELINE);
            if (name.equals(RESTRICTED) && (baseline == action || baseline == Action.Deny)) {
                omitBaseline(objects.getFirst());
            }
            Optional.ofNullable(parameters.get(POD_SECURITY_VERSION))
                    .ifPresent(version -> setVersion(objects.getFirst(), version));
            parameterName(name).filter(parameters::containsKey).ifPresent(parameter -> {
                ObjectNode configMap = exampleParameters(name).orElseThrow();
                configMap.putObject("data").put(parameter, parameters.get(parameter));
                objects.add(configMap);
            });
            objects.forEach(object -> all.add(new Manifest(name, 1, object)));
        });
        return all;
    }

    /** Leaves the baseline's validations to its own policy, so that each violation is reported once. */
    private static void omitBaseline(ObjectNode restricted) {
        JsonNode baseline = readPolicy(BASELINE).at("/spec/validations");
        restricted
                .withArray("/spec/validations")
                .removeIf(each -> baseline.valueStream().anyMatch(each::equals));
    }

    private static void rejectUnknown(Set<String> parameters) {
        if (parameters.isEmpty()) {
            return;
        }
        Set<String> known = new TreeSet<>(Set.of(POD_SECURITY_VERSION));
        names().forEach(name -> parameterName(name).ifPresent(known::add));
        for (String parameter : parameters) {
            if (!known.contains(parameter)) {
                throw new UnreadableManifestException(
                        parameter,
                        "is not a parameter of a built-in policy; valid parameters: " + String.join(", ", known));
            }
        }
    }

    private static void setVersion(ObjectNode policy, String version) {
        Matcher matcher = VERSION.matcher(version);
        if (!matcher.matches()) {
            throw new UnreadableManifestException(
                    POD_SECURITY_VERSION, "must be v1.25 or later, such as v1.30, not '" + version + "'");
        }
        for (JsonNode variable : policy.at("/spec/variables")) {
            if (variable.path("name").asString("").equals("minorVersion")) {
                ((ObjectNode) variable).put("expression", matcher.group("minor"));
            }
        }
    }

    /**
     * Returns a policy, unless it is a Java policy, and its binding. System namespaces are excluded so that system
     * components can always start.
     */
    private static List<ObjectNode> policyWithBinding(String name, Action action) {
        if (!names().contains(name)) {
            throw new UnreadableManifestException(name, "is not a known policy: see ./davit policy list");
        }
        if (javaPolicy(name).isPresent()) {
            return List.of(binding(name, action));
        }
        return List.of(readPolicy(name), binding(name, action));
    }

    private static Optional<JavaPolicy> javaPolicy(String name) {
        return JAVA_POLICIES.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    private static ObjectNode binding(String name, Action action) {
        ObjectNode binding = PolicyObjects.binding(PolicyObjects.VALIDATING_KIND, name, action);
        ObjectNode spec = binding.withObjectProperty("spec");
        ArrayNode system = spec.putObject("matchResources")
                .putObject("namespaceSelector")
                .putArray("matchExpressions")
                .addObject()
                .put("key", "kubernetes.io/metadata.name")
                .put("operator", "NotIn")
                .putArray("values");
        SYSTEM_NAMESPACES.forEach(system::add);
        exampleParameters(name)
                .map(Meta::of)
                .ifPresent(params -> spec.putObject("paramRef")
                        .put("name", params.name())
                        .put("namespace", params.namespace())
                        .put("parameterNotFoundAction", "Allow"));
        return binding;
    }

    /** Returns the name of the policy's parameter, if it has one. */
    public static Optional<String> parameterName(String name) {
        return exampleParameters(name)
                .map(configMap ->
                        configMap.path("data").propertyNames().iterator().next());
    }

    /** Returns the ConfigMap with an example of the policy's parameter. */
    private static Optional<ObjectNode> exampleParameters(String name) {
        return readManifests(name + "/params.yaml").stream()
                .map(Manifest::object)
                .findFirst();
    }

    /** Returns the policy's description. */
    public static String description(String name) {
        return javaPolicy(name)
                .map(JavaPolicy::description)
                .orElseGet(() -> policyWithBinding(name, Action.Deny)
                        .getFirst()
                        .at("/metadata/annotations/kubernetes.io~1description")
                        .asString(""));
    }

    /** Reads a policy. One without match constraints gets those for pods, and the common variables. */
    private static ObjectNode readPolicy(String name) {
        ObjectNode policy = readManifests(name + "/policy.yaml").getFirst().object();
        ObjectNode spec = policy.withObjectProperty("spec");
        if (!spec.has("matchConstraints")) {
            ObjectNode base =
                    name.equals(RESTRICTED) ? readPolicy(BASELINE).withObjectProperty("spec") : podMatchConstraints();
            spec = PolicySource.extend(base, spec);
            policy.set("spec", spec);
        }
        PolicySource.expandValidations(spec);
        return policy;
    }

    private static ObjectNode podMatchConstraints() {
        try {
            return (ObjectNode) YamlBody.read(readResource("pods.yaml")).root();
        } catch (YamlBody.InvalidYamlException e) {
            throw new IllegalStateException("pods.yaml: " + e.message(), e);
        }
    }

    private static List<Manifest> readManifests(String file) {
        return Manifests.read(file, readResource(file));
    }

    private static byte[] readResource(String file) {
        try (InputStream in = BuiltInPolicies.class.getResourceAsStream(file)) {
            return in == null ? new byte[0] : in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
