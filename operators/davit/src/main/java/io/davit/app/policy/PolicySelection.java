package io.davit.app.policy;

import io.davit.admission.library.BuiltInPolicies;
import io.davit.admission.library.PolicyTestSuite;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.verdict.Action;
import io.davit.admission.verdict.AdmissionScope;
import io.davit.admission.verdict.PolicyException;
import io.davit.admission.verdict.PolicyManifestValidator;
import io.davit.admission.verdict.PolicyObjects;
import io.davit.admission.verdict.PolicyResources;
import io.davit.admission.verdict.PolicySet;
import io.davit.app.cli.CommandException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** Selects the policies and parameters for a command. */
public final class PolicySelection {

    private static final String NO_POLICIES_KEYWORD = "none";

    @Option(
            names = "--param",
            paramLabel = "NAME=VALUE",
            description =
                    "A parameter for built-in policies: registries=registry.example.com,ghcr.io/acme, labels=owner,team or podSecurityVersion=v1.30.")
    private Map<String, String> parameters = Map.of();

    /** The options of commands whose positional arguments are not policies. */
    static final class PolicyOption {

        @Option(
                names = {"-p", "--policy"},
                paramLabel = "POLICY",
                split = ",",
                description =
                        "A built-in policy, a file or directory of policies and exceptions, or none (default: those marked in davit policy list).")
        List<String> policies = BuiltInPolicies.DEFAULT_POLICIES;

        @Option(
                names = "--excluded-namespaces",
                paramLabel = "NAMESPACE",
                split = ",",
                description =
                        "The namespaces in which no policy applies, or '' for none (default: kube-system,kube-node-lease).")
        private List<String> excludedNamespaces = AdmissionScope.SYSTEM_NAMESPACES;

        AdmissionScope scope() {
            return AdmissionScope.excluding(excludedNamespaces);
        }
    }

    /**
     * Loads the manifests of built-in policies, files and directories.
     *
     * @param action the validation action for policies without a binding
     */
    List<Manifest> loadManifests(List<String> paths, Action action) {
        Map<String, Action> builtIn = new LinkedHashMap<>();
        List<Manifest> custom = new ArrayList<>();
        for (String each : paths) {
            if (!BuiltInPolicies.names().contains(each) && Files.exists(Path.of(each))) {
                custom.addAll(readPolicyManifests(each, action));
            } else if (!each.equals(NO_POLICIES_KEYWORD)) {
                requireParameter(each);
                builtIn.put(each, action);
            }
        }
        return PolicyObjects.withMissingBindings(
                Stream.concat(BuiltInPolicies.manifestsFor(builtIn, parameters).stream(), custom.stream())
                        .toList(),
                action);
    }

    private void requireParameter(String policy) {
        BuiltInPolicies.parameterName(policy)
                .filter(name -> !parameters.containsKey(name))
                .ifPresent(name -> {
                    throw new CommandException(policy + " requires a parameter: --param " + name + "=…");
                });
    }

    private static List<Manifest> readPolicyManifests(String path, Action action) {
        List<Manifest> manifests = PolicyResources.expand(PolicyTestSuite.readWithoutExamples(Path.of(path)), action);
        if (manifests.stream()
                .map(Manifest::kind)
                .noneMatch(kind -> PolicyObjects.isPolicyOrBinding(kind) || kind.equals(PolicyException.KIND))) {
            throw new CommandException(
                    path + " contains no ValidatingAdmissionPolicy, MutatingAdmissionPolicy or PolicyException");
        }
        return manifests;
    }

    /** Validates and compiles the policies. */
    public PolicySet compile(List<String> paths) {
        PolicySet policies = new PolicySet(
                PolicyManifestValidator.validate(loadManifests(paths, Action.Deny), BuiltInPolicies.JAVA_POLICIES),
                BuiltInPolicies.JAVA_POLICIES,
                Clock.systemUTC());
        if (!policies.imagePolicyNames().isEmpty()) {
            throw new CommandException("only the webhook service verifies image signatures; omit "
                    + String.join(" and ", policies.imagePolicyNames()));
        }
        if (policies.validatingConstraints().isEmpty()) {
            throw new CommandException("there is no validating policy among " + String.join(", ", paths));
        }
        return policies;
    }
}
