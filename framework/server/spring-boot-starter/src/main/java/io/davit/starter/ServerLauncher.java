package io.davit.starter;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;

/** Starts the server with its final options. Internal API, for the standalone starter. */
public interface ServerLauncher {

    DavitServer launch(DavitServerOptions options);
}
