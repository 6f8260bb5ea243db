package io.davit.registry.admission;

import io.davit.registry.metrics.Metrics;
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

    private static final String ADMIT = "admit";
    private static final String VALIDATE = "validate";

    private final List<AdmissionPlugin> all;
    private volatile Enabled enabled;

    /** The enabled plugins, and those that take part in each phase. */
    private record Enabled(
            List<AdmissionPlugin> plugins, List<AdmissionPlugin> mutating, List<AdmissionPlugin> validating) {

        static Enabled of(List<AdmissionPlugin> plugins) {
            return new Enabled(plugins, implementing(ADMIT, plugins), implementing(VALIDATE, plugins));
        }

        private static List<AdmissionPlugin> implementing(String step, List<AdmissionPlugin> plugins) {
            return plugins.stream()
                    .filter(plugin -> Arrays.stream(plugin.getClass().getMethods())
                            .anyMatch(method -> method.getName().equals(step)
                                    && method.getDeclaringClass() != AdmissionPlugin.class))
                    .toList();
        }
    }

    public AdmissionChain(List<AdmissionPlugin> plugins) {
        this.all = List.copyOf(plugins);
        this.enabled =
                Enabled.of(all.stream().filter(AdmissionPlugin::isOnByDefault).toList());
    }

    /** Enables a plugin for all later requests. */
    public void enable(String name) {
        setEnabled(name, true);
    }

    /** Disables a plugin. */
    public void disable(String name) {
        setEnabled(name, false);
    }

    private synchronized void setEnabled(String name, boolean on) {
        if (all.stream().noneMatch(plugin -> plugin.name().equals(name) && plugin.isOptional())) {
            throw new UnknownPluginException(
                    name,
                    all.stream()
                            .filter(AdmissionPlugin::isOptional)
                            .map(AdmissionPlugin::name)
                            .toList());
        }
        List<AdmissionPlugin> before = enabled.plugins;
        enabled = Enabled.of(all.stream()
                .filter(plugin -> plugin.name().equals(name) ? on : before.contains(plugin))
                .toList());
    }

    /** Runs mutating admission, a second time if a plugin requests reinvocation. */
    public void admit(Attributes attributes) {
        List<AdmissionPlugin> mutating = enabled.mutating;
        time(attributes, ADMIT, "", () -> {
            run(attributes, ADMIT, mutating, AdmissionPlugin::admit);
            if (attributes.reinvocation().beginReinvocation()) {
                run(attributes, ADMIT, mutating, AdmissionPlugin::admit);
            }
        });
    }

    public void validate(Attributes attributes) {
        List<AdmissionPlugin> validating = enabled.validating;
        time(attributes, VALIDATE, "", () -> run(attributes, VALIDATE, validating, AdmissionPlugin::validate));
    }

    private static void run(
            Attributes attributes,
            String step,
            List<AdmissionPlugin> plugins,
            BiConsumer<AdmissionPlugin, Attributes> call) {
        plugins.forEach(plugin -> time(attributes, step, plugin.name(), () -> call.accept(plugin, attributes)));
    }

    /**
     * @param plugin empty for the whole phase
     */
    private static void time(Attributes attributes, String step, String plugin, Runnable work) {
        long startTime = System.nanoTime();
        String rejected = "true";
        try {
            work.run();
            rejected = "false";
        } finally {
            long elapsed = System.nanoTime() - startTime;
            String operation = attributes.operation().name();
            if (plugin.isEmpty()) {
                Metrics.ADMISSION_STEP_DURATION.with(operation, rejected, step).add(elapsed);
            } else {
                Metrics.ADMISSION_PLUGIN_DURATION
                        .with(plugin, operation, rejected, step)
                        .add(elapsed);
            }
        }
    }
}
