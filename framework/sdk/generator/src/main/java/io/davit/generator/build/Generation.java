package io.davit.generator.build;

import io.davit.generator.change.BreakingChange;
import io.davit.generator.change.BreakingChanges;
import io.davit.generator.chart.Chart;
import io.davit.generator.chart.ChartWebhooks;
import io.davit.generator.crd.Definitions;
import io.davit.generator.rbac.FoundRights;
import io.davit.generator.rbac.Right;
import io.davit.generator.rbac.Rights;
import io.davit.generator.rbac.RightsFile;
import io.davit.operator.Operator;
import io.davit.operator.Webhook;
import io.davit.operator.plan.OperatorMistakes;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.WebhookPlan;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Writes what an application's classes say into files. */
public final class Generation {

    private Generation() {}

    /**
     * Reads classes with this class's own loader, so the application's class path has to be in it.
     *
     * <table>
     * <caption>Settings, all of them optional</caption>
     * <tr><td>{@code classes}</td><td>folders and JARs to search, as a path</td></tr>
     * <tr><td>{@code libraries}</td><td>further ones, to search for operators but not for kinds</td></tr>
     * <tr><td>{@code definitions}, {@code chart}</td><td>folders to write to</td></tr>
     * <tr><td>{@code additions}</td><td>a folder of further files for the chart</td></tr>
     * <tr><td>{@code rights}</td><td>a file with what tests found out about them</td></tr>
     * <tr><td>{@code baseline}</td><td>a folder with the definitions of the last release</td></tr>
     * <tr><td>{@code update}</td><td>{@code true} writes the baseline anew</td></tr>
     * <tr><td>{@code name}, {@code version}, {@code description}, {@code image}</td><td>of the application</td></tr>
     * <tr><td>{@code kubeVersion}</td><td>the oldest Kubernetes that it supports, such as {@code 1.30}</td></tr>
     * </table>
     *
     * @param warnings is told what does not stop a build
     * @return the changes since the baseline that break stored objects
     * @throws IllegalArgumentException with all mistakes in the classes, one a line
     */
    public static List<String> run(Map<String, String> settings, Consumer<String> warnings) {
        ClassLoader loader = Generation.class.getClassLoader();
        Settings given = Settings.of(settings, loader);
        List<Class<?>> classes = classes(given, loader);
        refuseMistakes(classes, loader);
        List<CustomResourceDefinition> definitions = Definitions.of(OwnKinds.of(classes), warnings);
        if (given.definitions() != null) {
            new Folder(given.definitions()).write(DefinitionFiles.of(definitions), DefinitionFiles::isMade);
        }
        chart(given, definitions, rights(given, classes, warnings), WebhookClasses.in(classes, loader));
        return changes(given, definitions);
    }

    private static List<Right> rights(Settings given, List<Class<?>> classes, Consumer<String> warnings) {
        FoundRights found = given.rights() == null ? FoundRights.NONE : RightsFile.read(given.rights());
        found.withheld()
                .forEach(right -> warnings.accept("the chart does not grant %s on %s, which %s asks for: %s says so"
                        .formatted(
                                String.join(", ", right.verbs()),
                                right.resource(),
                                String.join("; ", right.reasons()),
                                given.rights())));
        return Rights.merged(found.applyTo(Rights.each(classes, warnings)));
    }

    private static List<Class<?>> classes(Settings given, ClassLoader loader) {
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
            } catch (OperatorMistakes e) {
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

    /** What needs no rights and answers nobody is no operator, but a library of types. */
    private static void chart(
            Settings given, List<CustomResourceDefinition> definitions, List<Right> rights, WebhookClasses webhooks) {
        if (given.chart() != null && (!rights.isEmpty() || webhooks.any())) {
            ChartFolder.write(
                    given.chart(),
                    webhooks.any()
                            ? ChartWebhooks.of(given.application(), definitions, rights, webhooks.converted())
                            : Chart.of(given.application(), definitions, rights),
                    given.additions());
        }
    }

    private static List<String> changes(Settings given, List<CustomResourceDefinition> definitions) {
        if (given.baseline() == null) {
            return List.of();
        }
        Folder baseline = new Folder(given.baseline());
        List<CustomResourceDefinition> before = DefinitionFiles.read(baseline.read());
        if (given.update()) {
            baseline.write(DefinitionFiles.of(definitions), DefinitionFiles::isMade);
        }
        return BreakingChanges.between(before, definitions).stream()
                .map(BreakingChange::toString)
                .toList();
    }
}
