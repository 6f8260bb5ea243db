package io.davit.starter;

import io.davit.apiserver.DavitServerOptions;

/**
 * Callback interface for beans that customize the API server's options beyond what properties and other beans
 * configure.
 */
@FunctionalInterface
public interface DavitServerCustomizer {

    DavitServerOptions customize(DavitServerOptions options);
}
