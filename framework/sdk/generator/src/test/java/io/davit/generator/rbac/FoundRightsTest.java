package io.davit.generator.rbac;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.generator.rbac.FoundRights.Unneeded;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FoundRightsTest {

    private static final Right SECRETS = right("secrets", "Logs, @RbacRule", "get", "list");
    private static final Right LOG = right("pods/log", "Logs.read", "get");

    private static Right right(String resource, String reason, String... verbs) {
        return new Right(Scope.WATCHED, "", resource, List.of(), List.of(verbs), Set.of(reason));
    }

    @Test
    void silenceTakesNothingAway() {
        FoundRights found =
                FoundRights.NONE.after(List.of(SECRETS), List.of(SECRETS.only(Set.of("list"))), List.of(LOG));

        assertThat(found.unneeded()).containsExactly(new Unneeded(SECRETS.only(Set.of("list")), true));
        assertThat(found.applyTo(List.of(SECRETS))).containsExactly(SECRETS, LOG);
    }

    @Test
    void peopleTakeRightsAwayUntilATestNeedsThem() {
        FoundRights decided = new FoundRights(List.of(), List.of(new Unneeded(SECRETS.only(Set.of("list")), false)));
        assertThat(decided.applyTo(List.of(SECRETS))).containsExactly(SECRETS.only(Set.of("get")));

        assertThat(decided.after(List.of(SECRETS), List.of(SECRETS), List.of()).unneeded())
                .containsExactly(
                        new Unneeded(SECRETS.only(Set.of("get")), true),
                        new Unneeded(SECRETS.only(Set.of("list")), false));
        assertThat(decided.after(List.of(SECRETS), List.of(), List.of())).isEqualTo(FoundRights.NONE);
    }

    @Test
    void whatDidNotTakePartStays() {
        FoundRights before = new FoundRights(List.of(LOG), List.of(new Unneeded(SECRETS, false)));

        assertThat(before.after(List.of(), List.of(), List.of())).isEqualTo(before);
    }

    @Test
    void classesMayCatchUp() {
        FoundRights before = new FoundRights(List.of(LOG), List.of());

        assertThat(before.after(List.of(right("pods/log", "Logs, @RbacRule", "get")), List.of(), List.of()))
                .isEqualTo(FoundRights.NONE);
    }

    @Test
    void classesMayNameMoreObjects() {
        FoundRights before = new FoundRights(List.of(binding("view")), List.of());

        assertThat(before.after(List.of(binding("edit", "view")), List.of(), List.of()))
                .isEqualTo(FoundRights.NONE);
        assertThat(before.after(List.of(binding("edit")), List.of(), List.of())).isEqualTo(before);
    }

    private static Right binding(String... roles) {
        return new Right(
                Scope.WATCHED,
                "rbac.authorization.k8s.io",
                "clusterroles",
                List.of(roles),
                List.of("bind"),
                Set.of("Tenants"));
    }

    @Test
    void isAFileForPeople(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("src/main/rights.yaml");
        Right everywhere =
                new Right(Scope.CLUSTER, "apps", "deployments", List.of("web"), List.of("get"), Set.of("Web.of"));
        FoundRights found = new FoundRights(List.of(LOG, everywhere), List.of(new Unneeded(SECRETS, false)));

        RightsFile.write(file, found);
        assertThat(RightsFile.read(file)).isEqualTo(found);
        assertThat(Files.readString(file)).contains("""
                # Used by requests, but not declared by any class. The chart grants them.
                needed:
                - apiGroups:
                  - ''
                  resources:
                  - pods/log
                  verbs:
                  - get
                  reason: Logs.read
                """);

        RightsFile.write(file, FoundRights.NONE);
        assertThat(file).doesNotExist();
        assertThat(RightsFile.read(file)).isEqualTo(FoundRights.NONE);
    }

    @Test
    void staysAsItIsWhenTheSameTestsRunAgain(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("rights.yaml");
        List<Right> requests = List.of(LOG, right("pods/log", "Audit.read", "get"));

        RightsFile.write(file, FoundRights.NONE.after(List.of(), List.of(), requests));
        String first = Files.readString(file);
        RightsFile.write(file, RightsFile.read(file).after(List.of(), List.of(), requests));

        assertThat(first).contains("reason: 'Audit.read; Logs.read'");
        assertThat(file).hasContent(first);
    }

    @Test
    void tellsWhatIsWrongWithTheFile(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("rights.yaml");

        Files.writeString(file, "needed:\n- resources: [pods]\n  verb: [get]\n");
        assertThatThrownBy(() -> RightsFile.read(file)).hasMessageContaining("rights.yaml: unknown field 'verb'");
        Files.writeString(file, "needed:\n- resources: [pods]\n");
        assertThatThrownBy(() -> RightsFile.read(file))
                .hasMessageEndingWith("rights.yaml: each rule needs resources and verbs");
        Files.writeString(file, "needed: pods\n");
        assertThatThrownBy(() -> RightsFile.read(file)).hasMessageContaining("rights.yaml: ");
        Files.writeString(file, "# nothing yet\n");
        assertThat(RightsFile.read(file)).isEqualTo(FoundRights.NONE);
    }
}
