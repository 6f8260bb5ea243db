package io.davit.registry.admission;

import java.util.List;

/** Somebody wants to turn an admission plugin on or off that there is not. */
public final class UnknownPluginException extends RuntimeException {

    private static final long serialVersionUID = 1;

    UnknownPluginException(String name, List<String> known) {
        super("there is no admission plugin \"" + name + "\", but " + String.join(", ", known));
    }
}
