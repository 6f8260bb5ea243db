/** The API server's client for node agents, used for logs, exec and port-forward. */
@NullMarked
package io.davit.apiserver.node;

import org.jspecify.annotations.NullMarked;
