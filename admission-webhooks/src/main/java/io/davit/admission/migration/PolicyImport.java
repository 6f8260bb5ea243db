package io.davit.admission.migration;

import io.davit.admission.manifest.Manifest;
import io.davit.admission.manifest.UnreadableManifestException;
import io.davit.admission.verdict.Action;
import io.davit.admission.verdict.PolicyManifestValidator;
import io.davit.admission.verdict.PolicyResources;
import io.davit.admission.verdict.PolicySet;
import io.davit.model.meta.Meta;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts the Kyverno and Gatekeeper objects among manifests. Each rule or constraint is converted as a whole into a
 * valid policy, or not at all.
 */
public final class PolicyImport {

    private static final String TEMPLATES_GROUP = "templates.gatekeeper.sh";
    private static final String CONSTRAINTS_GROUP = "constraints.gatekeeper.sh";

    /** The groups of the engines' test tools. */
    private static final List<String> TEST_GROUPS =
            List.of("cli.kyverno.io", "chainsaw.kyverno.io", "test.gatekeeper.sh");

    private final List<Manifest> manifests;
    private final Format format;
    private final String trustedRoot;
    private final KindResolver kindResolver;
    private final List<Outcome> outcomes = new ArrayList<>();
    private final Map<String, String> sourcesByName = new HashMap<>();

    /**
     * The result for one rule, constraint or other object.
     *
     * @param source its position and title
     * @param objects what it is converted to; empty if it is not converted
     * @param notes the differences from the original, or the reason why it is not converted
     */
    public record Outcome(String source, List<ObjectNode> objects, List<String> notes) {

        public boolean isConverted() {
            return !objects.isEmpty();
        }
    }

    /** The kinds to convert to. */
    public enum Format {
        /** Davit's ValidatingPolicies and MutatingPolicies. */
        RESOURCES,
        /** Kubernetes' admission policies and their bindings. */
        NATIVE
    }

    private PolicyImport(List<Manifest> manifests, Format format, String trustedRoot) {
        this.format = format;
        this.trustedRoot = trustedRoot;
        this.manifests = manifests;
        this.kindResolver = new KindResolver(manifests);
    }

    public static List<Outcome> convertAll(List<Manifest> manifests, Format format) {
        return convertAll(manifests, format, "");
    }

    /** @param trustedRoot the content of Sigstore's {@code trusted_root.json}, for keyless signatures; empty for none */
    public static List<Outcome> convertAll(List<Manifest> manifests, Format format, String trustedRoot) {
        PolicyImport conversion = new PolicyImport(manifests, format, trustedRoot);
        manifests.forEach(conversion::convertManifest);
        return conversion.outcomes;
    }

    private void convertManifest(Manifest manifest) {
        String group = manifest.kind().group();
        String kind = manifest.kind().kind();
        if (group.equals("kyverno.io") && (kind.equals("ClusterPolicy") || kind.equals("Policy"))) {
            JsonNode rules = manifest.object().at("/spec/rules");
            if (rules.isEmpty()) {
                recordNotConverted(describeSource(manifest), "it has no rules");
            }
            rules.forEach(rule -> convert(
                    manifest,
                    describeSource(manifest) + ", rule " + rule.path("name").asString(""),
                    () -> KyvernoPolicyConverter.convertRule(manifest, rule, kindResolver, trustedRoot)));
        } else if (group.equals("policies.kyverno.io") && kind.matches("(Namespaced)?(Validating|Mutating)Policy")) {
            convert(
                    manifest,
                    describeSource(manifest),
                    () -> KyvernoPolicyConverter.convertCelPolicy(manifest, kindResolver));
        } else if (group.equals(CONSTRAINTS_GROUP)) {
            convert(
                    manifest,
                    describeSource(manifest),
                    () -> GatekeeperConstraintConverter.convert(manifest, findConstraintTemplate(kind), kindResolver));
        } else if (group.equals(TEMPLATES_GROUP)) {
            if (manifests.stream()
                    .noneMatch(each -> each.kind().group().equals(CONSTRAINTS_GROUP)
                            && definesKind(manifest, each.kind().kind()))) {
                recordNotConverted(describeSource(manifest), "none of its constraints is among the files");
            }
        } else if ((group.endsWith("kyverno.io") || group.endsWith("gatekeeper.sh")) && !TEST_GROUPS.contains(group)) {
            recordNotConverted(
                    describeSource(manifest),
                    kind.equals("PolicyException")
                            ? "the converted policies do not have this exception; write a PolicyException of davit.io/v1"
                            : "this kind is not supported, so the converted policies are not affected by it");
        }
    }

    private static String describeSource(Manifest manifest) {
        return manifest.file() + ":" + manifest.line() + ": " + manifest.title();
    }

    private static boolean definesKind(Manifest template, String kind) {
        return template.kind().group().equals(TEMPLATES_GROUP)
                && template.object()
                        .at("/spec/crd/spec/names/kind")
                        .asString("")
                        .equals(kind);
    }

    private Manifest findConstraintTemplate(String kind) {
        List<Manifest> templates =
                manifests.stream().filter(each -> definesKind(each, kind)).toList();
        if (templates.isEmpty()) {
            throw new NotConvertibleException("its ConstraintTemplate is not among the files");
        }
        if (templates.stream()
                        .map(each -> each.object().path("spec"))
                        .distinct()
                        .count()
                > 1) {
            throw new NotConvertibleException("different ConstraintTemplates define its kind");
        }
        return templates.getFirst();
    }

    private void convert(Manifest manifest, String source, Supplier<PolicyDraft> conversion) {
        try {
            PolicyDraft draft = conversion.get();
            List<ObjectNode> objects = draft.build(format);
            List<Manifest> converted = objects.stream()
                    .map(each -> new Manifest(manifest.file(), manifest.line(), each))
                    .toList();
            // Compiling finds functions that only the other engine has.
            new PolicySet(
                            PolicyManifestValidator.validate(PolicyResources.expand(converted, Action.Deny), List.of()),
                            List.of(),
                            Clock.systemUTC())
                    .validatingConstraints();
            for (Manifest each : converted) {
                String first = sourcesByName.get(each.title());
                if (first != null) {
                    throw new NotConvertibleException(
                            "the name " + Meta.of(each.object()).name() + " is taken by " + first);
                }
            }
            converted.forEach(each -> sourcesByName.put(each.title(), source));
            outcomes.add(new Outcome(source, objects, draft.notes()));
        } catch (NotConvertibleException e) {
            recordNotConverted(source, String.valueOf(e.getMessage()));
        } catch (UnreadableManifestException e) {
            recordNotConverted(source, "the result " + PolicyDraft.toSingleLine(e.reason()));
        }
    }

    private void recordNotConverted(String source, String reason) {
        outcomes.add(new Outcome(source, List.of(), List.of(reason)));
    }
}
