/** The API client for commands: kubeconfig loading and HTTP requests. */
@NullMarked
package io.davit.admin.client;

import org.jspecify.annotations.NullMarked;
