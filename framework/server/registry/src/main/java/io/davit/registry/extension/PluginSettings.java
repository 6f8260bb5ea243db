package io.davit.registry.extension;

import io.davit.registry.admission.PodNodeSelector;
import io.davit.registry.admission.PodTolerationRestriction;
import io.davit.registry.admission.events.EventLimit;
import io.davit.registry.admission.podsecurity.PodSecuritySettings;
import io.davit.registry.admission.quota.LimitedResource;
import java.util.List;

/**
 * The settings of built-in admission plugins.
 *
 * @param limited the resources that require a covering quota
 */
public record PluginSettings(
        PodSecuritySettings podSecurity,
        PodNodeSelector.Settings nodeSelectors,
        PodTolerationRestriction.Settings tolerations,
        List<EventLimit> events,
        List<LimitedResource> limited) {

    public static final PluginSettings NONE = new PluginSettings(
            PodSecuritySettings.NONE,
            PodNodeSelector.Settings.NONE,
            PodTolerationRestriction.Settings.NONE,
            List.of(),
            List.of());

    public PluginSettings {
        events = List.copyOf(events);
        limited = List.copyOf(limited);
    }
}
