package io.davit.admission.library;

import io.davit.admission.manifest.Manifest;
import io.davit.admission.manifest.Manifests;
import io.davit.admission.manifest.UnreadableManifestException;
import io.davit.admission.verdict.Action;
import io.davit.admission.verdict.JavaPolicy;
import io.davit.admission.verdict.PolicyObjects;
import io.davit.kinds.codec.YamlBody;
import io.davit.model.json.Json;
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

    /** The required parameter of a policy, which is also the name of the variable that holds it. */
    private static final Map<String, String> PARAMETERS_BY_POLICY =
            Map.of("image-registries", "registries", "required-labels", "labels");

    private static final String BASELINE_POLICY_NAME = "pod-security-baseline";

    /** This standard includes the baseline one. */
    private static final String RESTRICTED_POLICY_NAME = "pod-security-restricted";

    private static final List<String> SYSTEM_NAMESPACES = List.of("kube-system", "kube-public", "kube-node-lease");
    private static final Pattern VERSION_PATTERN = Pattern.compile("v?1\\.(?<minor>2[5-9]|[3-9]\\d)");

    private BuiltInPolicies() {}

    public static List<String> names() {
        return Stream.concat(DEFAULT_POLICIES.stream(), OPTIONAL_POLICIES.stream())
                .sorted()
                .toList();
    }

    /** Returns a policy and a binding that denies. Its parameter, if it has one, is an example. */
    public static List<Manifest> loadWithExampleParameters(String name) {
        return loadPolicyWithBinding(name, Action.Deny, false).stream()
                .map(object -> new Manifest(name, 1, object))
                .toList();
    }

    /** Returns a policy with its examples and matching parameters. */
    public static PolicyTestSuite loadWithExamples(String name) {
        List<Manifest> bad = new ArrayList<>(readManifests(name + "/bad.yaml"));
        if (name.equals(RESTRICTED_POLICY_NAME)) {
            bad.addAll(readManifests(BASELINE_POLICY_NAME + "/bad.yaml"));
        }
        return new PolicyTestSuite(
                name, loadWithExampleParameters(name), readManifests(name + "/good.yaml"), bad, List.of());
    }

    /**
     * Returns the selected policies and their bindings. A parameter becomes part of its policy, so that only someone who
     * may edit the policy can change it.
     *
     * @param actions the action by policy name
     * @throws UnreadableManifestException if a policy or parameter is unknown, or a required parameter is missing
     */
    public static List<Manifest> manifestsFor(Map<String, Action> actions, Map<String, String> parameters) {
        rejectUnknownParameters(parameters.keySet());
        List<Manifest> all = new ArrayList<>();
        actions.forEach((name, action) -> {
            Action baseline = actions.get(BASELINE_POLICY_NAME);
            List<ObjectNode> objects =
                    loadPolicyWithBinding(name, action, baseline == action || baseline == Action.Deny);
            Optional.ofNullable(parameters.get(POD_SECURITY_VERSION))
                    .ifPresent(version -> setPodSecurityVersion(objects.getFirst(), version));
            parameterName(name).ifPresent(parameter -> {
                String value = parameters.get(parameter);
                if (value == null) {
                    throw new UnreadableManifestException(name, "requires the parameter " + parameter);
                }
                setVariable(objects.getFirst(), parameter, Json.quote(value));
            });
            objects.forEach(object -> all.add(new Manifest(name, 1, object)));
        });
        return all;
    }

    /** Leaves the baseline's validations to its own policy, so that each violation is reported once. */
    private static void removeBaselineValidations(ObjectNode restricted) {
        JsonNode baseline = readPolicy(BASELINE_POLICY_NAME).at("/spec/validations");
        restricted
                .withArray("/spec/validations")
                .removeIf(each -> baseline.valueStream().anyMatch(each::equals));
    }

    private static void rejectUnknownParameters(Set<String> parameters) {
        Set<String> validParameters = new TreeSet<>(PARAMETERS_BY_POLICY.values());
        validParameters.add(POD_SECURITY_VERSION);
        for (String parameter : parameters) {
            if (!validParameters.contains(parameter)) {
                throw new UnreadableManifestException(
                        parameter,
                        "is not a parameter of a built-in policy; valid parameters: "
                                + String.join(", ", validParameters));
            }
        }
    }

    private static void setPodSecurityVersion(ObjectNode policy, String version) {
        Matcher matcher = VERSION_PATTERN.matcher(version);
        if (!matcher.matches()) {
            throw new UnreadableManifestException(
                    POD_SECURITY_VERSION, "must be v1.25 or later, such as v1.30, not '" + version + "'");
        }
        setVariable(policy, "minorVersion", matcher.group("minor"));
    }

    private static void setVariable(ObjectNode policy, String name, String expression) {
        for (JsonNode variable : policy.at("/spec/variables")) {
            if (variable.path("name").asString("").equals(name)) {
                ((ObjectNode) variable).put("expression", expression);
            }
        }
    }

    /**
     * Returns a policy, unless it is a Java policy, and its binding. System namespaces are excluded so that system
     * components can always start.
     */
    private static List<ObjectNode> loadPolicyWithBinding(String name, Action action, boolean isBaselineEnforced) {
        if (!names().contains(name)) {
            throw new UnreadableManifestException(name, "is not a known policy: see ./davit policy list");
        }
        if (findJavaPolicy(name).isPresent()) {
            return List.of(createBinding(name, action));
        }
        ObjectNode policy = readPolicy(name);
        if (name.equals(RESTRICTED_POLICY_NAME) && isBaselineEnforced) {
            removeBaselineValidations(policy);
        }
        PolicySource.moveValuesToAnnotation(policy);
        return List.of(policy, createBinding(name, action));
    }

    private static Optional<JavaPolicy> findJavaPolicy(String name) {
        return JAVA_POLICIES.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    private static ObjectNode createBinding(String name, Action action) {
        ObjectNode binding = PolicyObjects.createBinding(PolicyObjects.VALIDATING_KIND, name, action);
        ObjectNode spec = binding.withObjectProperty("spec");
        ArrayNode system = spec.putObject("matchResources")
                .putObject("namespaceSelector")
                .putArray("matchExpressions")
                .addObject()
                .put("key", "kubernetes.io/metadata.name")
                .put("operator", "NotIn")
                .putArray("values");
        SYSTEM_NAMESPACES.forEach(system::add);
        return binding;
    }

    /** Returns the name of the policy's parameter, if it has one. */
    public static Optional<String> parameterName(String name) {
        return Optional.ofNullable(PARAMETERS_BY_POLICY.get(name));
    }

    /** Returns the policy's description. */
    public static String description(String name) {
        return findJavaPolicy(name)
                .map(JavaPolicy::description)
                .orElseGet(() -> loadPolicyWithBinding(name, Action.Deny, false)
                        .getFirst()
                        .at("/metadata/annotations/kubernetes.io~1description")
                        .asString(""));
    }

    /** Reads a policy. One without match constraints gets those for pods, and the common variables. */
    private static ObjectNode readPolicy(String name) {
        ObjectNode policy = readManifests(name + "/policy.yaml").getFirst().object();
        ObjectNode spec = policy.withObjectProperty("spec");
        PolicySource.expandVariables(spec);
        PolicySource.expandValidations(spec);
        if (!spec.has("matchConstraints")) {
            ObjectNode base = name.equals(RESTRICTED_POLICY_NAME)
                    ? readPolicy(BASELINE_POLICY_NAME).withObjectProperty("spec")
                    : podMatchConstraints();
            spec = PolicySource.mergeSpec(base, spec);
            policy.set("spec", spec);
        }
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
