package io.davit.starter;

import io.davit.apiserver.DavitServerOptions;

/** A bean of this type changes how the API server is started, beyond what properties and other beans say. */
@FunctionalInterface
public interface DavitServerCustomizer {

    DavitServerOptions customize(DavitServerOptions options);
}
