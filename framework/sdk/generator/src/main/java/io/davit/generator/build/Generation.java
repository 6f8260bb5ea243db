package io.davit.generator.build;

import io.davit.generator.change.BreakingChange;
import io.davit.generator.change.BreakingChanges;
import io.davit.generator.chart.Chart;
import io.davit.generator.chart.ChartWebhooks;
import io.davit.generator.crd.CrdGenerator;
import io.davit.generator.rbac.Permission;
import io.davit.generator.rbac.PermissionsFile;
import io.davit.generator.rbac.RbacGenerator;
import io.davit.generator.rbac.RecordedPermissions;
import io.davit.operator.Operator;
import io.davit.operator.Webhook;
import io.davit.operator.plan.InvalidOperatorException;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.WebhookPlan;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Generates CRDs and a Helm chart from an application's classes. */
public final class Generation {

    private Generation() {}

    /**
     * Runs the generator. Classes are loaded with this class's own loader, which must include the application's class
     * path.
     *
     * <table> <caption>Settings, all optional</caption>
     * <tr><td>{@code classes}</td><td>directories and JARs to scan, as a class path</td></tr>
     * <tr><td>{@code libraries}</td><td>additional ones, scanned for operators but not for kinds</td></tr>
     * <tr><td>{@code definitions}, {@code chart}</td><td>output directories for the CRDs and the chart</td></tr>
     * <tr><td>{@code additions}</td><td>a directory of additional files for the chart</td></tr>
     * <tr><td>{@code rights}</td><td>the file of permissions recorded by tests</td></tr>
     * <tr><td>{@code baseline}</td><td>a directory with the CRDs of the last release</td></tr>
     * <tr><td>{@code update}</td><td>{@code true} rewrites the baseline</td></tr>
     * <tr><td>{@code name}, {@code version}, {@code description}, {@code image}</td><td>application metadata</td></tr>
     * <tr><td>{@code kubeVersion}</td><td>the minimum Kubernetes version, such as {@code 1.30}</td></tr>
     * </table>
     *
     * @param warnings receives problems that do not fail the build
     * @return the changes since the baseline that break stored objects
     * @throws IllegalArgumentException listing all errors in the classes, one per line
     */
    public static List<String> run(Map<String, String> settings, Consumer<String> warnings) {
        ClassLoader loader = Generation.class.getClassLoader();
        GeneratorSettings given = GeneratorSettings.of(settings, loader);
        List<Class<?>> classes = classes(given, loader);
        refuseMistakes(classes, loader);
        List<CustomResourceDefinition> definitions = CrdGenerator.of(OwnKinds.of(classes), warnings);
        if (given.definitions() != null) {
            new TextFileDirectory(given.definitions()).write(CrdFiles.of(definitions), CrdFiles::isMade);
        }
        chart(given, definitions, rights(given, classes, warnings), WebhookClasses.in(classes, loader));
        return changes(given, definitions);
    }

    private static List<Permission> rights(GeneratorSettings given, List<Class<?>> classes, Consumer<String> warnings) {
        RecordedPermissions found =
                given.rights() == null ? RecordedPermissions.NONE : PermissionsFile.read(given.rights());
        found.withheld()
                .forEach(permission -> warnings.accept(
                        "the chart does not grant %s on %s, which %s declares, because it is withheld in %s"
                                .formatted(
                                        String.join(", ", permission.verbs()),
                                        permission.resource(),
                                        String.join("; ", permission.reasons()),
                                        given.rights())));
        return RbacGenerator.merged(found.applyTo(RbacGenerator.each(classes, warnings)));
    }

    private static List<Class<?>> classes(GeneratorSettings given, ClassLoader loader) {
        List<Class<?>> classes = new ArrayList<>(ClassFinder.in(given.classes(), loader));
        ClassFinder.inLibraries(given.libraries(), loader).stream()
                .filter(type -> !CustomResource.class.isAssignableFrom(type))
                .forEach(classes::add);
        return classes;
    }

    private static void refuseMistakes(Collection<Class<?>> classes, ClassLoader loader) {
        List<String> mistakes = new ArrayList<>();
        classes.forEach(type -> {
            try {
                if (type.isAnnotationPresent(Operator.class)) {
                    OperatorPlan.of(type);
                }
                if (type.isAnnotationPresent(Webhook.class)) {
                    WebhookPlan.of(type);
                }
            } catch (InvalidOperatorException e) {
                mistakes.addAll(e.mistakes());
            }
        });
        if (mistakes.isEmpty()) {
            mistakes.addAll(WebhookClasses.mistakes(classes, loader));
        }
        if (!mistakes.isEmpty()) {
            throw new IllegalArgumentException(String.join("\n", mistakes));
        }
    }

    /**
     * Writes the chart. A project that needs no permissions and has no webhooks is a library of types and gets none.
     */
    private static void chart(
            GeneratorSettings given,
            List<CustomResourceDefinition> definitions,
            List<Permission> rights,
            WebhookClasses webhooks) {
        if (given.chart() != null && (!rights.isEmpty() || webhooks.any())) {
            ChartFolder.write(
                    given.chart(),
                    webhooks.any()
                            ? ChartWebhooks.of(given.application(), definitions, rights, webhooks.converted())
                            : Chart.of(given.application(), definitions, rights),
                    given.additions());
        }
    }

    private static List<String> changes(GeneratorSettings given, List<CustomResourceDefinition> definitions) {
        if (given.baseline() == null) {
            return List.of();
        }
        TextFileDirectory baseline = new TextFileDirectory(given.baseline());
        List<CustomResourceDefinition> before = CrdFiles.read(baseline.read());
        if (given.update()) {
            baseline.write(CrdFiles.of(definitions), CrdFiles::isMade);
        }
        return BreakingChanges.between(before, definitions).stream()
                .map(BreakingChange::toString)
                .toList();
    }
}
