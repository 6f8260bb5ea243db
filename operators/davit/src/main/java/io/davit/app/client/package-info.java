/** The API client for commands: kubeconfig loading and HTTP requests. */
@NullMarked
package io.davit.app.client;

import org.jspecify.annotations.NullMarked;
