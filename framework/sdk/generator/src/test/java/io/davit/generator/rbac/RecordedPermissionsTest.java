package io.davit.generator.rbac;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.generator.rbac.RecordedPermissions.UnusedPermission;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordedPermissionsTest {

    private static final Permission SECRETS_PERMISSION = permission("secrets", "Logs, @RbacRule", "get", "list");
    private static final Permission POD_LOG_PERMISSION = permission("pods/log", "Logs.read", "get");

    private static Permission permission(String resource, String reason, String... verbs) {
        return new Permission(PermissionScope.WATCHED, "", resource, List.of(), List.of(verbs), Set.of(reason));
    }

    @Test
    void unusedPermissionsStayGranted() {
        RecordedPermissions permissions = RecordedPermissions.NONE.update(
                List.of(SECRETS_PERMISSION),
                List.of(SECRETS_PERMISSION.retainVerbs(Set.of("list"))),
                List.of(POD_LOG_PERMISSION));

        assertThat(permissions.unneeded())
                .containsExactly(new UnusedPermission(SECRETS_PERMISSION.retainVerbs(Set.of("list")), true));
        assertThat(permissions.applyTo(List.of(SECRETS_PERMISSION)))
                .containsExactly(SECRETS_PERMISSION, POD_LOG_PERMISSION);
    }

    @Test
    void revokedPermissionsAreRestoredWhenATestNeedsThem() {
        RecordedPermissions withWithheldVerb = new RecordedPermissions(
                List.of(), List.of(new UnusedPermission(SECRETS_PERMISSION.retainVerbs(Set.of("list")), false)));
        assertThat(withWithheldVerb.applyTo(List.of(SECRETS_PERMISSION)))
                .containsExactly(SECRETS_PERMISSION.retainVerbs(Set.of("get")));

        assertThat(withWithheldVerb
                        .update(List.of(SECRETS_PERMISSION), List.of(SECRETS_PERMISSION), List.of())
                        .unneeded())
                .containsExactly(
                        new UnusedPermission(SECRETS_PERMISSION.retainVerbs(Set.of("get")), true),
                        new UnusedPermission(SECRETS_PERMISSION.retainVerbs(Set.of("list")), false));
        assertThat(withWithheldVerb.update(List.of(SECRETS_PERMISSION), List.of(), List.of()))
                .isEqualTo(RecordedPermissions.NONE);
    }

    @Test
    void keepsEntriesOfUntestedOperators() {
        RecordedPermissions before = new RecordedPermissions(
                List.of(POD_LOG_PERMISSION), List.of(new UnusedPermission(SECRETS_PERMISSION, false)));

        assertThat(before.update(List.of(), List.of(), List.of())).isEqualTo(before);
    }

    @Test
    void dropsEntryOnceAnRbacRuleDeclaresIt() {
        RecordedPermissions before = new RecordedPermissions(List.of(POD_LOG_PERMISSION), List.of());

        assertThat(before.update(List.of(permission("pods/log", "Logs, @RbacRule", "get")), List.of(), List.of()))
                .isEqualTo(RecordedPermissions.NONE);
    }

    @Test
    void dropsEntryCoveredByRuleWithMoreResourceNames() {
        RecordedPermissions before = new RecordedPermissions(List.of(bindPermission("view")), List.of());

        assertThat(before.update(List.of(bindPermission("edit", "view")), List.of(), List.of()))
                .isEqualTo(RecordedPermissions.NONE);
        assertThat(before.update(List.of(bindPermission("edit")), List.of(), List.of()))
                .isEqualTo(before);
    }

    private static Permission bindPermission(String... roles) {
        return new Permission(
                PermissionScope.WATCHED,
                "rbac.authorization.k8s.io",
                "clusterroles",
                List.of(roles),
                List.of("bind"),
                Set.of("Tenants"));
    }

    @Test
    void writesAHumanReadableFile(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("src/main/permissions.yaml");
        Permission everywhere = new Permission(
                PermissionScope.CLUSTER, "apps", "deployments", List.of("web"), List.of("get"), Set.of("Web.of"));
        RecordedPermissions permissions = new RecordedPermissions(
                List.of(POD_LOG_PERMISSION, everywhere), List.of(new UnusedPermission(SECRETS_PERMISSION, false)));

        PermissionsFile.write(file, permissions);
        assertThat(PermissionsFile.read(file)).isEqualTo(permissions);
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

        PermissionsFile.write(file, RecordedPermissions.NONE);
        assertThat(file).doesNotExist();
        assertThat(PermissionsFile.read(file)).isEqualTo(RecordedPermissions.NONE);
    }

    @Test
    void writesSameFileForIdenticalRuns(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("permissions.yaml");
        List<Permission> requests = List.of(POD_LOG_PERMISSION, permission("pods/log", "Audit.read", "get"));

        PermissionsFile.write(file, RecordedPermissions.NONE.update(List.of(), List.of(), requests));
        String first = Files.readString(file);
        PermissionsFile.write(file, PermissionsFile.read(file).update(List.of(), List.of(), requests));

        assertThat(first).contains("reason: 'Audit.read; Logs.read'");
        assertThat(file).hasContent(first);
    }

    @Test
    void reportsAMalformedFile(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("permissions.yaml");

        Files.writeString(file, "needed:\n- resources: [pods]\n  verb: [get]\n");
        assertThatThrownBy(() -> PermissionsFile.read(file))
                .hasMessageContaining("permissions.yaml: unknown field 'verb'");
        Files.writeString(file, "needed:\n- resources: [pods]\n");
        assertThatThrownBy(() -> PermissionsFile.read(file))
                .hasMessageEndingWith("permissions.yaml: each rule needs resources and verbs");
        Files.writeString(file, "needed: pods\n");
        assertThatThrownBy(() -> PermissionsFile.read(file)).hasMessageContaining("permissions.yaml: ");
        Files.writeString(file, "# nothing yet\n");
        assertThat(PermissionsFile.read(file)).isEqualTo(RecordedPermissions.NONE);
    }
}
