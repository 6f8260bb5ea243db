package io.davit.generator.build;

import io.davit.generator.change.BreakingChange;
import io.davit.generator.change.ChangeReport;
import io.davit.generator.change.StoredResult;
import io.davit.generator.chart.Chart;
import io.davit.generator.chart.ChartTargets;
import io.davit.generator.chart.ChartWebhooks;
import io.davit.generator.chart.StandaloneMode;
import io.davit.generator.crd.CrdGenerator;
import io.davit.generator.crd.Descriptions;
import io.davit.generator.crd.EmbeddedTypes;
import io.davit.generator.crd.SourceCrd;
import io.davit.generator.rbac.Permission;
import io.davit.generator.rbac.PermissionsFile;
import io.davit.generator.rbac.RbacGenerator;
import io.davit.generator.rbac.RecordedPermissions;
import io.davit.generator.reference.CrdReference;
import io.davit.operator.Operator;
import io.davit.operator.Webhook;
import io.davit.operator.plan.Fabric8Versions;
import io.davit.operator.plan.InvalidOperatorException;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.SharedFieldManagers;
import io.davit.operator.plan.SpringBootVersions;
import io.davit.operator.plan.WebhookPlan;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.CustomResource;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Generates CRDs, a Helm chart, plain manifests and an OLM bundle from an application's classes. */
public final class Generation {

    private static final Set<String> RESOURCE_FILES = Set.of(
            MigratedKinds.MULTI_VERSION_FILE,
            MigratedKinds.RECONCILED_FILE,
            Descriptions.FILE_NAME,
            EmbeddedTypes.FILE_NAME);

    private Generation() {}

    /**
     * Runs the generator. Classes are loaded with this class's own loader, which must include the application's class
     * path.
     *
     * <table> <caption>Settings, all optional</caption>
     * <tr><td>{@code classes}</td><td>directories and JARs to scan, as a class path</td></tr>
     * <tr><td>{@code libraries}</td><td>additional ones, scanned for operators but not for kinds</td></tr>
     * <tr><td>{@code sources}</td><td>source and resource directories, as a class path</td></tr>
     * <tr><td>{@code crdSources}</td><td>files and directories with existing CRDs, as a class path</td></tr>
     * <tr><td>{@code definitions}, {@code chart}</td><td>output directories for the CRDs and the chart</td></tr>
     * <tr><td>{@code additions}</td><td>a directory of additional files for the chart</td></tr>
     * <tr><td>{@code manifests}, {@code bundle}</td><td>output directories for plain manifests and the OLM bundle</td></tr>
     * <tr><td>{@code namespace}</td><td>the namespace of the plain manifests</td></tr>
     * <tr><td>{@code manifestValues}</td><td>a file of chart values for the plain manifests and the bundle</td></tr>
     * <tr><td>{@code bundleFiles}</td><td>a directory of additional metadata for the bundle</td></tr>
     * <tr><td>{@code permissions}</td><td>the file of permissions recorded by tests</td></tr>
     * <tr><td>{@code baseline}</td><td>a directory with the CRDs of the last release</td></tr>
     * <tr><td>{@code update}</td><td>{@code true} rewrites the baseline</td></tr>
     * <tr><td>{@code name}, {@code version}, {@code description}, {@code image}</td><td>application metadata</td></tr>
     * <tr><td>{@code kubeVersion}</td><td>the minimum Kubernetes version, such as {@code 1.30}</td></tr>
     * <tr><td>{@code apiGroups}</td><td>the comma-separated API groups whose CRDs the project ships</td></tr>
     * <tr><td>{@code strictEmbeddedTypes}</td><td>whether Kubernetes types get their list keys and required fields</td></tr>
     * <tr><td>{@code standaloneChart}</td><td>whether the chart runs the application as its own API server by default</td></tr>
     * <tr><td>{@code reference}</td><td>the output directory for the API reference</td></tr>
     * </table>
     *
     * @param warnings receives problems that do not fail the build
     * @return the changes since the baseline that break stored objects, one for each cause and the most harmful first
     * @throws IllegalArgumentException listing all errors in the classes, one per line
     */
    public static List<String> run(Map<String, String> settings, Consumer<String> warnings) {
        SpringBootVersions.check(warnings);
        Fabric8Versions.check();
        ClassLoader loader = Generation.class.getClassLoader();
        GeneratorSettings generatorSettings = GeneratorSettings.of(settings, loader);
        List<Class<?>> projectClasses = ClassFinder.scan(generatorSettings.classes(), loader);
        List<Class<?>> classes = withLibraryClasses(projectClasses, generatorSettings, loader);
        validateOperatorsAndWebhooks(classes, loader, warnings);
        List<OperatorPlan> operators = classes.stream()
                .filter(type -> type.isAnnotationPresent(Operator.class))
                .map(OperatorPlan::of)
                .toList();
        operators.stream()
                .flatMap(plan -> Stream.concat(DisruptionWarnings.find(plan), SharedFieldManagers.warnings(plan)))
                .forEach(warnings);
        CrdSources sources = new CrdSources(generatorSettings, classes, warnings);
        Descriptions descriptions = new Descriptions(generatorSettings.sources());
        EmbeddedTypes embeddedTypes = new EmbeddedTypes(generatorSettings.strictEmbeddedTypes(), projectClasses);
        ProjectKinds kinds = new ProjectKinds(classes, generatorSettings.apiGroups());
        Baseline baseline = new Baseline(generatorSettings);
        var selected = kinds.select(classes, baseline.crdNames(), warnings);
        List<CustomResourceDefinition> crds = kinds.retainDeclared(
                CrdGenerator.of(selected, sources::findForKind, descriptions, embeddedTypes, warnings));
        List<Permission> permissions = new ArrayList<>(collectPermissions(generatorSettings, classes, warnings));
        WebhookClasses webhooks = WebhookClasses.scan(classes, loader);
        boolean isStandalone = StandaloneChart.isNeeded(loader);
        if (generatorSettings.standaloneChart() && !isStandalone) {
            throw new IllegalArgumentException(
                    "standaloneChart is set, but the project does not depend on io.davit:davit-standalone-spring-boot-starter");
        }
        // A library of types gets no chart.
        boolean isLibrary = permissions.isEmpty() && !webhooks.hasWebhooks() && !isStandalone;
        MigratedKinds migrated = MigratedKinds.of(
                isLibrary ? List.of() : crds,
                generatorSettings.resourceDirectory().isPresent() ? classes : List.of());
        migrated.permissions().forEach(permissions::add);
        validateCrds(crds, migrated, classes, sources, warnings);
        Map<String, String> files = CrdFiles.render(crds, sources);
        if (generatorSettings.crdDirectory() != null) {
            new TextFileDirectory(generatorSettings.crdDirectory()).write(files, CrdFiles::isGenerated);
        }
        generatorSettings
                .resourceDirectory()
                .ifPresent(directory -> writeResources(directory, descriptions, embeddedTypes, migrated));
        if (generatorSettings.reference() != null && !crds.isEmpty()) {
            String page = "# API reference\n\n"
                    + new CrdReference((field, schema) -> embeddedTypes.nameAt(field), undocumented -> {}).render(crds);
            new TextFileDirectory(generatorSettings.reference()).writeFile("api.md", page);
        }
        List<CustomResourceDefinition> shipped = crds.stream()
                .map(each -> sources.findByName(each.getMetadata().getName())
                        .map(SourceCrd::toCrdWithRawSchemas)
                        .orElse(each))
                .toList();
        if (!isLibrary) {
            Map<String, String> chart = generateChart(
                    generatorSettings,
                    shipped,
                    RbacGenerator.merge(permissions),
                    RbacGenerator.generateForTargets(classes),
                    webhooks,
                    isStandalone,
                    warnings);
            generatorSettings
                    .resourceDirectory()
                    .ifPresent(directory -> StandaloneChart.write(directory, isStandalone ? chart : Map.of()));
            AggregatedRoleWarnings.find(chart, classes).forEach(warnings);
            if (generatorSettings.chart() != null) {
                ChartDirectory.write(generatorSettings.chart(), chart);
            }
            warnAboutGitOps(crds, sources, webhooks, warnings);
            new ManifestAndBundleWriter(generatorSettings, chart, warnings)
                    .write(() -> WebhookClasses.loadAdmissionWebhooks(classes, loader), baseline.upgradableRange(crds));
        }
        List<BreakingChange> changes = baseline.changesTo(crds, operators);
        List<BreakingChange> withoutStrictTypes = changes;
        if (!changes.isEmpty() && Boolean.TRUE.equals(generatorSettings.strictEmbeddedTypes())) {
            EmbeddedTypes lenient = new EmbeddedTypes(false, projectClasses);
            withoutStrictTypes = baseline.changesTo(
                    kinds.retainDeclared(
                            CrdGenerator.of(selected, sources::findForKind, descriptions, lenient, any -> {})),
                    operators);
        }
        baseline.update(crds, files, operators);
        return new ChangeReport(embeddedTypes::nameAt).render(changes, Set.copyOf(withoutStrictTypes));
    }

    private static void warnAboutGitOps(
            List<CustomResourceDefinition> crds,
            CrdSources sources,
            WebhookClasses webhooks,
            Consumer<String> warnings) {
        for (CustomResourceDefinition crd : crds) {
            String name = crd.getMetadata().getName();
            if (sources.findByName(name).isEmpty()) {
                GitOpsWarnings.forDefaults(crd).forEach(warnings);
            }
            if (webhooks.convertedCrds().contains(name)) {
                GitOpsWarnings.forConversionWebhook(crd).ifPresent(warnings);
            }
        }
    }

    private static void validateCrds(
            List<CustomResourceDefinition> crds,
            MigratedKinds migrated,
            List<Class<?>> classes,
            CrdSources sources,
            Consumer<String> warnings) {
        List<String> errors = new ArrayList<>();
        try {
            for (CustomResourceDefinition crd : crds) {
                // Another tool may complete a handwritten CRD before it is installed.
                sources.findByName(crd.getMetadata().getName())
                        .ifPresentOrElse(
                                source -> ServerValidation.findErrors(source.toCrdWithRawSchemas())
                                        .forEach(warnings),
                                () -> errors.addAll(ServerValidation.findErrors(crd)));
            }
        } catch (LinkageError e) {
            warnings.accept(
                    "the CRDs are not validated, because a dependency of the project conflicts with the validator: "
                            + e);
        }
        migrated.multiVersionCrds().forEach(crd -> MissingConversions.check(crd, classes, errors::add, warnings));
        if (!errors.isEmpty()) {
            throw new IllegalArgumentException(String.join("\n", errors));
        }
    }

    private static void writeResources(
            Path directory, Descriptions descriptions, EmbeddedTypes embeddedTypes, MigratedKinds migrated) {
        Map<String, String> files = new HashMap<>(migrated.files());
        descriptions.toJson().ifPresent(text -> files.put(Descriptions.FILE_NAME, text));
        embeddedTypes.toJson().ifPresent(text -> files.put(EmbeddedTypes.FILE_NAME, text));
        new TextFileDirectory(directory).write(files, (name, text) -> RESOURCE_FILES.contains(name));
    }

    private static List<Permission> collectPermissions(
            GeneratorSettings settings, List<Class<?>> classes, Consumer<String> warnings) {
        RecordedPermissions permissions = settings.permissions() == null
                ? RecordedPermissions.NONE
                : PermissionsFile.read(settings.permissions());
        permissions
                .revokedPermissions()
                .forEach(permission -> warnings.accept(
                        "the chart does not grant %s on %s, which %s declares, because it is withheld in %s"
                                .formatted(
                                        String.join(", ", permission.verbs()),
                                        permission.resource(),
                                        String.join("; ", permission.reasons()),
                                        settings.permissions())));
        return permissions.applyTo(RbacGenerator.unmergedRules(classes, warnings));
    }

    private static List<Class<?>> withLibraryClasses(
            List<Class<?>> projectClasses, GeneratorSettings settings, ClassLoader loader) {
        List<Class<?>> classes = new ArrayList<>(projectClasses);
        ClassFinder.scanLibraries(settings.libraries(), loader).stream()
                .filter(type -> !CustomResource.class.isAssignableFrom(type))
                .forEach(classes::add);
        return classes;
    }

    private static void validateOperatorsAndWebhooks(
            Collection<Class<?>> classes, ClassLoader loader, Consumer<String> warnings) {
        List<String> errors = new ArrayList<>();
        classes.forEach(type -> {
            try {
                if (type.isAnnotationPresent(Operator.class)) {
                    StoredResult.check(OperatorPlan.of(type), errors::add, warnings);
                }
                if (type.isAnnotationPresent(Webhook.class)) {
                    WebhookPlan.of(type);
                }
            } catch (InvalidOperatorException e) {
                errors.addAll(e.errors());
            }
        });
        if (errors.isEmpty()) {
            errors.addAll(WebhookClasses.findErrors(classes, loader));
        }
        if (!errors.isEmpty()) {
            throw new IllegalArgumentException(String.join("\n", errors));
        }
    }

    private static Map<String, String> generateChart(
            GeneratorSettings settings,
            List<CustomResourceDefinition> crds,
            List<Permission> permissions,
            List<Permission> permissionsInTargets,
            WebhookClasses webhooks,
            boolean isStandalone,
            Consumer<String> warnings) {
        Map<String, String> chart = webhooks.hasWebhooks()
                ? ChartWebhooks.generateChart(settings.application(), crds, permissions, webhooks.convertedCrds())
                : Chart.generate(settings.application(), crds, permissions);
        ChartTargets.addTo(chart, permissionsInTargets);
        StandaloneMode.Store store = StandaloneMode.Store.EMBEDDED;
        try {
            List<Path> roots = Stream.concat(settings.classes().stream(), settings.sources().stream())
                    .toList();
            ApplicationProperties properties = new ApplicationProperties(roots);
            store = StandaloneChart.configuredStore(properties);
            ManagementEndpoints.of(properties).applyTo(chart);
        } catch (IllegalArgumentException e) {
            warnings.accept("the chart's probes use the default paths: " + e.getMessage());
        }
        if (isStandalone) {
            new StandaloneMode(settings.standaloneChart(), store).addTo(chart);
        }
        ChartDirectory.overlayProjectFiles(chart, settings.chartFiles());
        if (isStandalone) {
            StandaloneMode.addVariables(chart);
        }
        return chart;
    }
}
