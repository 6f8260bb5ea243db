package io.davit.registry.admission;

import io.davit.registry.metrics.Metrics;
import io.prometheus.metrics.model.snapshots.Unit;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Runs the admission plugins in order and records their latency. Plugins that are disabled by default do nothing until
 * they are {@linkplain #enable enabled}.
 */
public final class AdmissionChain {

    /** Admits everything. */
    public static final AdmissionChain NONE = new AdmissionChain(List.of());

    private static final String ADMIT_STEP = "admit";
    private static final String VALIDATE_STEP = "validate";

    private final List<AdmissionPlugin> allPlugins;
    private volatile EnabledPlugins enabledPlugins;

    /** The enabled plugins, and those that take part in each phase. */
    private record EnabledPlugins(
            List<AdmissionPlugin> plugins, List<AdmissionPlugin> mutating, List<AdmissionPlugin> validating) {

        static EnabledPlugins of(List<AdmissionPlugin> plugins) {
            return new EnabledPlugins(
                    plugins, pluginsImplementing(ADMIT_STEP, plugins), pluginsImplementing(VALIDATE_STEP, plugins));
        }

        private static List<AdmissionPlugin> pluginsImplementing(String step, List<AdmissionPlugin> plugins) {
            return plugins.stream()
                    .filter(plugin -> Arrays.stream(plugin.getClass().getMethods())
                            .anyMatch(method -> method.getName().equals(step)
                                    && method.getDeclaringClass() != AdmissionPlugin.class))
                    .toList();
        }
    }

    public AdmissionChain(List<AdmissionPlugin> plugins) {
        this.allPlugins = List.copyOf(plugins);
        this.enabledPlugins = EnabledPlugins.of(
                allPlugins.stream().filter(AdmissionPlugin::isOnByDefault).toList());
    }

    /** Enables a plugin for all later requests. */
    public void enable(String name) {
        setEnabled(name, true);
    }

    /** Disables a plugin. */
    public void disable(String name) {
        setEnabled(name, false);
    }

    private synchronized void setEnabled(String name, boolean enable) {
        if (allPlugins.stream().noneMatch(plugin -> plugin.name().equals(name) && plugin.isOptional())) {
            throw new UnknownPluginException(
                    name,
                    allPlugins.stream()
                            .filter(AdmissionPlugin::isOptional)
                            .map(AdmissionPlugin::name)
                            .toList());
        }
        List<AdmissionPlugin> before = enabledPlugins.plugins;
        enabledPlugins = EnabledPlugins.of(allPlugins.stream()
                .filter(plugin -> plugin.name().equals(name) ? enable : before.contains(plugin))
                .toList());
    }

    /** Runs mutating admission, a second time if a plugin requests reinvocation. */
    public void admit(Attributes attributes) {
        List<AdmissionPlugin> mutating = enabledPlugins.mutating;
        runTimed(attributes, ADMIT_STEP, "", () -> {
            runPlugins(attributes, ADMIT_STEP, mutating, AdmissionPlugin::admit);
            if (attributes.reinvocation().beginReinvocation()) {
                runPlugins(attributes, ADMIT_STEP, mutating, AdmissionPlugin::admit);
            }
        });
    }

    public void validate(Attributes attributes) {
        List<AdmissionPlugin> validating = enabledPlugins.validating;
        runTimed(
                attributes,
                VALIDATE_STEP,
                "",
                () -> runPlugins(attributes, VALIDATE_STEP, validating, AdmissionPlugin::validate));
    }

    private static void runPlugins(
            Attributes attributes,
            String step,
            List<AdmissionPlugin> plugins,
            BiConsumer<AdmissionPlugin, Attributes> call) {
        plugins.forEach(plugin -> runTimed(attributes, step, plugin.name(), () -> call.accept(plugin, attributes)));
    }

    /**
     * @param plugin empty for the whole phase
     */
    private static void runTimed(Attributes attributes, String step, String plugin, Runnable work) {
        long startTime = System.nanoTime();
        String rejected = "true";
        try {
            work.run();
            rejected = "false";
        } finally {
            long elapsed = System.nanoTime() - startTime;
            String operation = attributes.operation().name();
            if (plugin.isEmpty()) {
                Metrics.ADMISSION_STEP_DURATION
                        .withLabels(operation, rejected, step)
                        .observe(Unit.nanosToSeconds(elapsed));
            } else {
                Metrics.ADMISSION_PLUGIN_DURATION
                        .withLabels(plugin, operation, rejected, step)
                        .observe(Unit.nanosToSeconds(elapsed));
            }
        }
    }
}
