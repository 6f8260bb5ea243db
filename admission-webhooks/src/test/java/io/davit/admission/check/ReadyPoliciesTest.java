package io.davit.admission.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.admission.library.BuiltInPolicies;
import io.davit.admission.library.TestedPolicy;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.verdict.Action;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.node.ObjectNode;

@TestInstance(Lifecycle.PER_CLASS)
class ReadyPoliciesTest {

    private final ManifestCheck check = new ManifestCheck();

    static List<String> names() {
        return BuiltInPolicies.names();
    }

    static List<String> inCel() {
        return names().stream()
                .filter(name -> BuiltInPolicies.JAVA.stream()
                        .noneMatch(java -> java.name().equals(name)))
                .toList();
    }

    @AfterAll
    void close() {
        check.close();
    }

    @ParameterizedTest
    @MethodSource("names")
    void tellGoodObjectsFromBadOnes(String name) {
        TestedPolicy policy = BuiltInPolicies.tested(name);
        assertThat(check.check(policy.manifests(), policy.good()))
                .isNotEmpty()
                .allSatisfy(each -> assertThat(each.findings()).isEmpty());
        assertThat(check.check(policy.manifests(), policy.bad()))
                .isNotEmpty()
                .allSatisfy(each -> assertThat(each.findings())
                        .isNotEmpty()
                        .allMatch(found -> found.policy().equals(name)));
    }

    @ParameterizedTest
    @MethodSource("names")
    void haveABadExampleForEachOfTheirRules(String name) {
        TestedPolicy policy = BuiltInPolicies.tested(name);
        long rules =
                policy.manifests().getFirst().object().at("/spec/validations").size();
        // Some rules hold only in older versions of the Pod Security Standards.
        List<Manifest> oldest = BuiltInPolicies.chosen(
                Map.of(name, Action.Deny), Map.of(BuiltInPolicies.POD_SECURITY_VERSION, "v1.25"));
        assertThat(Stream.concat(
                                check.check(policy.manifests(), policy.bad()).stream(),
                                check.check(oldest, policy.good()).stream())
                        .flatMap(each -> each.findings().stream())
                        .map(Finding::message)
                        .distinct())
                .hasSizeGreaterThanOrEqualTo((int) rules);
    }

    /** The API server itself evaluates them as the check does. */
    @ParameterizedTest
    @MethodSource("inCel")
    void getTheSameVerdictFromAnApiServer(String name) {
        TestedPolicy policy = BuiltInPolicies.tested(name);
        try (DryRunApiServer api = new DryRunApiServer()) {
            policy.manifests().forEach(each -> create(api, each.object()));
            for (Manifest good : policy.good()) {
                assertThat(rehearse(api, good).isOk()).as(good.title()).isTrue();
            }
            for (Manifest bad : policy.bad()) {
                assertThat(rehearse(api, bad).message())
                        .as(bad.title())
                        .contains("ValidatingAdmissionPolicy '" + name + "' with binding '" + name
                                + "' denied request: ");
            }
        }
    }

    private static DryRunApiServer.Answer rehearse(DryRunApiServer api, Manifest manifest) {
        return api.rehearse(path(api, manifest.object()), manifest.object());
    }

    private static void create(DryRunApiServer api, ObjectNode object) {
        DryRunApiServer.Answer answer = api.apply(path(api, object), object);
        assertThat(answer.isOk()).as(answer.message()).isTrue();
    }

    private static String path(DryRunApiServer api, ObjectNode object) {
        return Objects.requireNonNull(api.resource(new Manifest("", 1, object).kind()))
                .path("default");
    }
}
