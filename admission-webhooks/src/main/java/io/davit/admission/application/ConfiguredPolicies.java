package io.davit.admission.application;

import io.davit.admission.image.ImageVerifier;
import io.davit.admission.library.BuiltInPolicies;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.manifest.Manifests;
import io.davit.admission.manifest.UnreadableManifestException;
import io.davit.admission.verdict.Action;
import io.davit.admission.verdict.JavaPolicy;
import io.davit.admission.verdict.PolicyException;
import io.davit.admission.verdict.PolicyManifestValidator;
import io.davit.admission.verdict.PolicyObjects;
import io.davit.admission.verdict.PolicyResources;
import io.davit.admission.verdict.PolicySet;
import io.davit.admission.verdict.UndefinedField;
import io.davit.model.meta.Meta;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.diagnostics.FailureAnalyzedException;

/** Loads the configured policies. Any error fails startup, so that a bad upgrade leaves the old replicas running. */
final class ConfiguredPolicies {

    private static final Logger LOG = LoggerFactory.getLogger(ConfiguredPolicies.class);

    private ConfiguredPolicies() {}

    /**
     * @param beans additional Java policies; one without a binding is bound with the default action
     */
    static PolicySet load(AdmissionProperties properties, List<JavaPolicy> beans, Clock clock, ImageVerifier images) {
        try {
            List<Manifest> manifests =
                    new ArrayList<>(BuiltInPolicies.manifestsFor(builtInActions(properties), properties.parameters()));
            if (properties.directory() != null) {
                manifests.addAll(PolicyResources.expand(readDirectory(properties.directory()), properties.action()));
            }
            for (JavaPolicy bean : beans) {
                if (manifests.stream()
                        .noneMatch(each -> each.object()
                                .at("/spec/policyName")
                                .asString("")
                                .equals(bean.name()))) {
                    manifests.add(new Manifest(
                            bean.name(),
                            1,
                            PolicyObjects.createBinding(
                                    PolicyObjects.VALIDATING_KIND, bean.name(), properties.action())));
                }
            }
            List<JavaPolicy> javaPolicies = Stream.concat(BuiltInPolicies.JAVA_POLICIES.stream(), beans.stream())
                    .toList();
            List<Manifest> valid = validate(manifests, properties, javaPolicies);
            valid.stream()
                    .filter(each -> !PolicyObjects.isBuiltIn(each.object()))
                    .forEach(ConfiguredPolicies::checkFields);
            return new PolicySet(valid, javaPolicies, clock, images);
        } catch (UnreadableManifestException e) {
            throw new FailureAnalyzedException(
                    String.valueOf(e.getMessage()),
                    "Fix the policies; ./davit policy check validates them without a cluster.");
        }
    }

    /**
     * Compiles a resource of the cluster with the configured defaults. An exception may precede its policies.
     *
     * @throws UnreadableManifestException if it is invalid
     */
    static PolicySet compile(Manifest resource, AdmissionProperties properties, Clock clock, ImageVerifier images) {
        List<Manifest> manifests = PolicyResources.expand(List.of(resource), properties.action());
        return new PolicySet(
                resource.kind().equals(PolicyException.KIND) ? manifests : validate(manifests, properties, List.of()),
                List.of(),
                clock,
                images);
    }

    private static void checkFields(Manifest policy) {
        for (UndefinedField field : UndefinedField.findAll(policy)) {
            if (field.failsEvaluation()) {
                throw policy.toRejectionException(field.message());
            }
            LOG.warn("Check the policies: {}: {}", policy.title(), field.message());
        }
    }

    private static List<Manifest> validate(
            List<Manifest> manifests, AdmissionProperties properties, List<JavaPolicy> javaPolicies) {
        List<Manifest> valid = PolicyManifestValidator.validate(
                PolicyObjects.withMissingBindings(manifests, properties.action()), javaPolicies);
        for (Manifest each : valid) {
            Meta meta = Meta.of(each.object());
            if (properties.allowExistingViolations()
                    && PolicyObjects.isKind(each.object(), PolicyObjects.VALIDATING_KIND)
                    && !meta.annotations().containsKey(PolicyObjects.ALLOW_EXISTING_VIOLATIONS_ANNOTATION)) {
                meta.annotation(PolicyObjects.ALLOW_EXISTING_VIOLATIONS_ANNOTATION, "true");
            }
        }
        return valid;
    }

    private static Map<String, Action> builtInActions(AdmissionProperties properties) {
        Map<String, Action> actions = new TreeMap<>();
        properties.ready().forEach((name, value) -> {
            if (value.equals("false")) {
                return;
            }
            actions.put(name, value.equals("true") ? properties.action() : parseAction(name, value));
        });
        return actions;
    }

    private static Action parseAction(String policy, String value) {
        return Stream.of(Action.values())
                .filter(each -> each.name().equalsIgnoreCase(value))
                .findFirst()
                .orElseThrow(() -> new UnreadableManifestException(
                        policy, "must be true, false, Deny, Warn or Audit, not '" + value + "'"));
    }

    /** Reads every file of a mounted ConfigMap, regardless of extension, except the kubelet's dot files. */
    private static List<Manifest> readDirectory(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> Files.isRegularFile(file)
                            && !file.getFileName().toString().startsWith("."))
                    .sorted()
                    .flatMap(file -> readNonEmpty(file).stream())
                    // A kustomization yields the files that it lists once more.
                    .distinct()
                    .toList();
        } catch (IOException e) {
            throw new UnreadableManifestException(directory.toString(), "is not a readable directory");
        }
    }

    private static List<Manifest> readNonEmpty(Path file) {
        List<Manifest> manifests = Manifests.read(file);
        if (manifests.isEmpty()) {
            throw new UnreadableManifestException(
                    file.toString(), "contains no manifests: no document has apiVersion and kind");
        }
        return manifests;
    }
}
