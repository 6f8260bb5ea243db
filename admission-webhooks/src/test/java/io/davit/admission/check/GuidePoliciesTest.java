package io.davit.admission.check;

import static io.davit.admission.verdict.TestPolicies.parse;
import static io.davit.admission.verdict.TestPolicies.parseAll;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.admission.manifest.Manifest;
import io.davit.model.meta.Meta;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Runs the policies of the guide. The one that verifies images needs a registry, and runs in {@code SignedImagesTest}. */
class GuidePoliciesTest {

    private static final String CONFIG_MAPS = """
            {apiVersion: v1, kind: ConfigMap, metadata: {name: teams, namespace: platform}, data: {red: ""}}
            ---
            {apiVersion: v1, kind: ConfigMap, metadata: {name: owners, namespace: platform}, data: {shop: red}}
            """;

    private final Map<String, Manifest> policies = new HashMap<>();

    GuidePoliciesTest() throws IOException {
        try (Stream<Path> pages = Files.list(Path.of("../src-docs/guide"))) {
            for (Path page :
                    pages.filter(each -> each.toString().endsWith(".md")).toList()) {
                Pattern.compile("```yaml\n([^`]*kind: (Validating|Mutating)(Admission)?Policy\n[^`]*)```")
                        .matcher(Files.readString(page))
                        .results()
                        .map(block -> parse(block.group(1)))
                        .forEach(each -> policies.put(Meta.of(each.object()).name(), each));
            }
        }
    }

    @Test
    void coversEveryPolicy() {
        assertThat(policies)
                .containsOnlyKeys("known-team", "replica-limit", "signed-images", "team-label", "team-of-namespace");
    }

    @Test
    void admitsTheGoodObjectAndRejectsTheBadOneWithItsMessage() {
        String namespace = "{apiVersion: v1, kind: Namespace, metadata: {name: %1$s, labels: {team: %1$s}}}";
        try (ManifestCheck check = new ManifestCheck()) {
            Map.of(
                            "known-team",
                            List.of(parse(namespace.formatted("red")), parse(namespace.formatted("blue"))),
                            "replica-limit",
                            List.of(deployment("shop", 5, ""), deployment("shop", 6, "")),
                            "team-label",
                            List.of(deployment("shop", 1, "team: red"), deployment("shop", 1, "")))
                    .forEach((name, objects) -> {
                        List<Manifest> policy = withConfigMaps(name);
                        String message = policy.getLast()
                                .object()
                                .at("/spec/validations/0/message")
                                .asString();

                        assertThat(check.check(policy, objects))
                                .map(CheckedManifest::findings)
                                .containsExactly(List.of(), List.of(new Finding(name, true, message)));
                    });
        }
    }

    @Test
    void labelsThePodsOfListedAndUnlistedNamespaces() {
        assertThat(MutationCheck.compare(
                        withConfigMaps("team-of-namespace"),
                        List.of(deployment("shop", 1, ""), deployment("other", 1, "")),
                        List.of(deployment("shop", 1, "team: red"), deployment("other", 1, "team: unknown"))))
                .map(CheckedManifest::findings)
                .containsExactly(List.of(), List.of());
    }

    private List<Manifest> withConfigMaps(String policy) {
        return Stream.concat(parseAll(CONFIG_MAPS).stream(), Stream.of(Objects.requireNonNull(policies.get(policy))))
                .toList();
    }

    private static Manifest deployment(String namespace, int replicas, String label) {
        return parse("""
                {apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: %s}, spec: {replicas: %d,
                 selector: {matchLabels: {app: web}},
                 template: {metadata: {labels: {app: web, %s}}, spec: {containers: [{name: a, image: a}]}}}}
                """.formatted(namespace, replicas, label));
    }
}
