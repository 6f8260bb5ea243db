package io.davit.test;

import io.davit.generator.rbac.Permission;
import io.davit.generator.rbac.PermissionsFile;
import io.davit.generator.rbac.RecordedPermissions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Aggregates the use of declared permissions over all tests in this JVM, since one class may need what another does
 * not.
 */
final class PermissionReport {

    private static final Logger LOG = LoggerFactory.getLogger(PermissionReport.class);

    private final boolean recording = TestSettings.recordsPermissions();
    private final Path permissionsFile = PermissionsFile.locate(Path.of(""));
    private final List<TestedPermissions> testedPermissions = new ArrayList<>();

    /** Returns the permissions for the next test class. */
    synchronized TestedPermissions startTestClass(ConfigurableListableBeanFactory beans, String watchedNamespace) {
        RecordedPermissions permissions = recording ? RecordedPermissions.NONE : PermissionsFile.read(permissionsFile);
        TestedPermissions classPermissions = TestedPermissions.of(beans, watchedNamespace, permissions);
        testedPermissions.add(classPermissions);
        return classPermissions;
    }

    /** Returns whether tests are recording permissions, in which case operators have full access. */
    boolean isRecording() {
        return recording;
    }

    /** Called after the last test. */
    synchronized void finish() {
        if (recording) {
            updateFile();
        } else {
            logUnused();
        }
    }

    /** Logs the unused permissions, one line per class. */
    private void logUnused() {
        Map<String, List<String>> unused = new LinkedHashMap<>();
        unusedPermissions()
                .forEach(permission -> unused.computeIfAbsent(
                                String.join("; ", permission.reasons()), ignored -> new ArrayList<>())
                        .add(describe(permission)));
        unused.forEach((reason, permissions) ->
                LOG.info("{}: no test needed permission to {}", reason, String.join(", or to ", permissions)));
    }

    /** Returns a description such as {@code get pods/log}. */
    static String describe(Permission permission) {
        return String.join(", ", permission.verbs()) + " " + permission.resource();
    }

    /** Updates the permissions file that authors commit. */
    private void updateFile() {
        RecordedPermissions before = PermissionsFile.read(permissionsFile);
        RecordedPermissions after = before.update(
                collectPermissions(TestedPermissions::declaredPermissions),
                unusedPermissions(),
                collectPermissions(TestedPermissions::ungrantedPermissions));
        if (!after.equals(before)) {
            PermissionsFile.write(permissionsFile, after);
            LOG.info("Updated {} with the permissions that the tests recorded", permissionsFile);
        }
    }

    /** Returns the {@code @RbacRule} permissions that no test class used. */
    private List<Permission> unusedPermissions() {
        Map<Permission, Set<String>> used = new LinkedHashMap<>();
        for (TestedPermissions each : testedPermissions) {
            List<Permission> unused = each.unusedPermissions();
            each.grantedPermissions().stream()
                    .filter(Permission::isFromRbacRuleAnnotation)
                    .forEach(permission -> {
                        Set<String> verbs = unused.stream()
                                .filter(permission::isSameRule)
                                .flatMap(it -> it.verbs().stream())
                                .collect(Collectors.toSet());
                        used.merge(
                                permission,
                                Set.copyOf(permission.withoutVerbs(verbs).verbs()),
                                (one, other) -> Stream.concat(one.stream(), other.stream())
                                        .collect(Collectors.toSet()));
                    });
        }
        return used.entrySet().stream()
                .map(each -> each.getKey().withoutVerbs(each.getValue()))
                .filter(permission -> !permission.verbs().isEmpty())
                .toList();
    }

    private List<Permission> collectPermissions(Function<TestedPermissions, Collection<Permission>> extractor) {
        return testedPermissions.stream()
                .flatMap(each -> extractor.apply(each).stream())
                .toList();
    }
}
