package io.davit.gradle;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ResourceBundle;
import org.gradle.api.Plugin;
import org.gradle.api.Project;
import org.gradle.api.artifacts.Configuration;
import org.gradle.api.artifacts.component.ModuleComponentIdentifier;
import org.gradle.api.artifacts.component.ProjectComponentIdentifier;
import org.gradle.api.attributes.Category;
import org.gradle.api.attributes.Usage;
import org.gradle.api.attributes.java.TargetJvmEnvironment;
import org.gradle.api.file.Directory;
import org.gradle.api.file.DirectoryProperty;
import org.gradle.api.file.FileCollection;
import org.gradle.api.model.ObjectFactory;
import org.gradle.api.plugins.JavaPlugin;
import org.gradle.api.provider.MapProperty;
import org.gradle.api.provider.Provider;
import org.gradle.api.provider.ProviderFactory;
import org.gradle.api.tasks.JavaExec;
import org.gradle.api.tasks.SourceSet;
import org.gradle.api.tasks.SourceSetContainer;
import org.gradle.api.tasks.TaskProvider;

/**
 * Adds the task {@code davitGenerate}, which runs the generator with the project's toolchain as part of {@code classes},
 * and {@code davitImage} to Spring Boot projects.
 */
public final class DavitPlugin implements Plugin<Project> {

    @Override
    public void apply(Project project) {
        project.getPluginManager().apply(JavaPlugin.class);
        DavitExtension davit = project.getExtensions().create("davit", DavitExtension.class);
        setConventions(project, davit);
        SourceSet main =
                project.getExtensions().getByType(SourceSetContainer.class).getByName(SourceSet.MAIN_SOURCE_SET_NAME);
        Provider<Directory> resources = project.getLayout().getBuildDirectory().dir("davit/resources");
        Configuration generator = createGeneratorConfiguration(project);

        TaskProvider<JavaExec> generate = project.getTasks().register("davitGenerate", JavaExec.class, task -> {
            task.setGroup("build");
            task.setDescription(
                    "Generates CRDs, a Helm chart, plain manifests and an OLM bundle from the operator's classes.");
            Provider<Boolean> skip = davit.getSkip();
            task.onlyIf(any -> !skip.get());
            task.getMainClass().set("io.davit.generator.build.GeneratorMain");
            task.classpath(main.getOutput().getClassesDirs(), generator);
            task.jvmArgs("-XX:TieredStopAtLevel=1", "-Dslf4j.internal.verbosity=ERROR");

            Map<String, FileCollection> paths = new HashMap<>(Map.of(
                    "crdSources",
                    davit.getCrdSources(),
                    "additions",
                    project.files(davit.getChartFiles()),
                    "manifestValues",
                    project.files(davit.getManifestValues()),
                    "bundleFiles",
                    project.files(davit.getBundleFiles()),
                    "permissions",
                    project.files(davit.getPermissions()),
                    "baseline",
                    project.files(davit.getBaseline()),
                    "sources",
                    main.getAllSource().getSourceDirectories(),
                    "libraries",
                    applicationLibraries(project, generator),
                    "classes",
                    main.getOutput().getClassesDirs()));
            paths.forEach((name, files) -> task.getInputs().files(files).withPropertyName(name));
            Provider<Map<String, String>> values = generatorSettings(project, davit, resources);
            task.getInputs().property("settings", values);
            task.getOutputs()
                    .dirs(Map.of(
                            "resources",
                            resources,
                            "chart",
                            davit.getChart(),
                            "manifests",
                            davit.getManifests(),
                            "reference",
                            davit.getReference(),
                            "bundle",
                            davit.getBundle()));
            task.getArgumentProviders().add(new GeneratorArguments(values, paths));
        });
        main.getOutput().dir(Map.of("builtBy", generate), resources);
        project.getPluginManager().withPlugin("org.springframework.boot", boot -> registerImageTask(project, davit));
    }

    /** The task declares no outputs, so it always runs: the base image's tag may have moved. */
    private static void registerImageTask(Project project, DavitExtension davit) {
        Configuration builder = createToolConfiguration(project, "davitImageBuilder", "davit-image");
        project.getTasks().register("davitImage", JavaExec.class, task -> {
            task.setGroup("build");
            task.setDescription("Builds the operator's container image, and pushes it with -Pdavit.push.");
            task.getMainClass().set("io.davit.image.OperatorImage");
            task.classpath(builder);
            FileCollection jar = project.files(project.getTasks().named("bootJar"));
            task.dependsOn(jar);

            MapProperty<String, String> values = project.getObjects().mapProperty(String.class, String.class);
            values.put("project", project.getProjectDir().getPath());
            values.put(
                    "output",
                    project.getLayout().getBuildDirectory().dir("davit/image").map(DavitPlugin::toPathString));
            values.put("image", davit.getImage());
            values.put("version", project.provider(() -> project.getVersion().toString()));
            values.put("baseImage", davit.getBaseImage().orElse(""));
            values.put("platforms", davit.getPlatforms().orElse(""));
            values.put("push", davit.getPush().map(String::valueOf));
            values.put("aot", davit.getAot().map(String::valueOf));
            values.put("bundle", davit.getBundle().map(DavitPlugin::toPathString));
            values.put("bundleFiles", davit.getBundleFiles().map(DavitPlugin::toPathString));
            task.getArgumentProviders().add(new GeneratorArguments(values, Map.of("jar", jar)));
        });
    }

    private static void setConventions(Project project, DavitExtension davit) {
        ProviderFactory providers = project.getProviders();
        Directory sources = project.getLayout().getProjectDirectory().dir("src/main");
        DirectoryProperty build = project.getLayout().getBuildDirectory();
        davit.getImage().convention(providers.gradleProperty("davit.image").orElse(project.getName()));
        davit.getBaseImage().convention(providers.gradleProperty("davit.baseImage"));
        davit.getPlatforms().convention(providers.gradleProperty("davit.platforms"));
        davit.getPush().convention(booleanProperty(providers, "davit.push"));
        davit.getAot().convention(booleanProperty(providers, "davit.aot", true));
        davit.getKubeVersion().convention(providers.gradleProperty("davit.kubeVersion"));
        davit.getNamespace().convention(providers.gradleProperty("davit.namespace"));
        davit.getChart().convention(build.dir("davit/chart"));
        davit.getManifests().convention(build.dir("davit/manifests"));
        davit.getBundle().convention(build.dir("davit/bundle"));
        davit.getReference().convention(build.dir("davit/reference"));
        davit.getChartFiles().convention(sources.dir("chart"));
        davit.getManifestValues().convention(sources.file("manifest-values.yaml"));
        davit.getBundleFiles().convention(sources.dir("bundle"));
        davit.getPermissions().convention(sources.file("permissions.yaml"));
        davit.getBaseline().convention(sources.dir("crds"));
        davit.getSkip().convention(booleanProperty(providers, "davit.skip"));
        davit.getSkipManifests().convention(booleanProperty(providers, "davit.skipManifests"));
        davit.getSkipBundle().convention(booleanProperty(providers, "davit.skipBundle"));
        davit.getUpdateBaseline().convention(booleanProperty(providers, "davit.baseline.update"));
        davit.getStrict().convention(booleanProperty(providers, "davit.baseline.strict"));
    }

    private static Provider<Boolean> booleanProperty(ProviderFactory providers, String name) {
        return booleanProperty(providers, name, false);
    }

    /** As in Maven, a property without a value is true. */
    private static Provider<Boolean> booleanProperty(ProviderFactory providers, String name, boolean defaultValue) {
        return providers
                .gradleProperty(name)
                .map(value -> value.isEmpty() || Boolean.parseBoolean(value))
                .orElse(defaultValue);
    }

    /** Returns the settings that are not input files. An empty value means that the setting is absent. */
    private static Provider<Map<String, String>> generatorSettings(
            Project project, DavitExtension davit, Provider<Directory> resources) {
        MapProperty<String, String> values = project.getObjects().mapProperty(String.class, String.class);
        values.put("name", project.getName());
        values.put("version", project.provider(() -> project.getVersion().toString()));
        values.put("description", project.provider(() -> Objects.requireNonNullElse(project.getDescription(), "")));
        values.put("image", davit.getImage());
        values.put("kubeVersion", davit.getKubeVersion().orElse(""));
        values.put("namespace", davit.getNamespace().orElse(""));
        values.put("apiGroups", davit.getApiGroups().map(groups -> String.join(",", groups)));
        values.put(
                "strictEmbeddedTypes",
                davit.getStrictEmbeddedTypes().map(Object::toString).orElse(""));
        values.put(
                "standaloneChart",
                davit.getStandaloneChart().map(Object::toString).orElse(""));
        values.put("reference", davit.getReference().map(DavitPlugin::toPathString));
        values.put("update", davit.getUpdateBaseline().map(String::valueOf));
        values.put("strict", davit.getStrict().map(String::valueOf));
        values.put("definitions", resources.map(directory -> toPathString(directory.dir("META-INF/fabric8"))));
        values.put("chart", davit.getChart().map(DavitPlugin::toPathString));
        values.put(
                "manifests",
                davit.getManifests()
                        .zip(davit.getSkipManifests(), (directory, skip) -> skip ? "" : toPathString(directory)));
        values.put(
                "bundle",
                davit.getBundle().zip(davit.getSkipBundle(), (directory, skip) -> skip ? "" : toPathString(directory)));
        return values;
    }

    private static String toPathString(Directory directory) {
        return directory.getAsFile().getPath();
    }

    /** The project's dependencies plus the generator, resolved together so that each library has one version. */
    private static Configuration createGeneratorConfiguration(Project project) {
        Configuration generator = createToolConfiguration(project, "davitGenerator", "davit-generator");
        for (String name : List.of("implementation", "compileOnly", "runtimeOnly")) {
            generator.extendsFrom(project.getConfigurations().getByName(name));
        }
        return generator;
    }

    private static Configuration createToolConfiguration(Project project, String name, String artifact) {
        Configuration tool = project.getConfigurations().create(name);
        tool.setCanBeConsumed(false);
        ObjectFactory objects = project.getObjects();
        tool.getAttributes()
                .attribute(Usage.USAGE_ATTRIBUTE, objects.named(Usage.class, Usage.JAVA_RUNTIME))
                .attribute(Category.CATEGORY_ATTRIBUTE, objects.named(Category.class, Category.LIBRARY))
                .attribute(
                        TargetJvmEnvironment.TARGET_JVM_ENVIRONMENT_ATTRIBUTE,
                        objects.named(TargetJvmEnvironment.class, TargetJvmEnvironment.STANDARD_JVM));
        String version = ResourceBundle.getBundle("io.davit.gradle.davit").getString("version");
        project.getDependencies().add(name, "io.davit:" + artifact + ":" + version);
        return tool;
    }

    /** Operators in other projects of the build, and in modules of the project's group, belong to the application. */
    private static FileCollection applicationLibraries(Project project, Configuration classPath) {
        Provider<String> group = project.provider(() -> project.getGroup().toString());
        return classPath
                .getIncoming()
                .artifactView(view -> view.componentFilter(component -> component instanceof ProjectComponentIdentifier
                        || (component instanceof ModuleComponentIdentifier module
                                && module.getGroup().equals(group.get()))))
                .getFiles();
    }
}
