package io.davit.starter.launch;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;

/** Starts the server with its final options. */
public interface ServerLauncher {

    DavitServer launch(DavitServerOptions options);
}
