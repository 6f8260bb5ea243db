package io.davit.registry.admission;

import java.util.List;

/** Thrown when an unknown admission plugin is enabled or disabled. */
public final class UnknownPluginException extends RuntimeException {

    private static final long serialVersionUID = 1;

    UnknownPluginException(String name, List<String> knownPlugins) {
        super("there is no admission plugin \"" + name + "\"; the known plugins are "
                + String.join(", ", knownPlugins));
    }
}
