/** Auto-configuration that serves the web console on an application's own API server. */
@NullMarked
package io.davit.console.starter;

import org.jspecify.annotations.NullMarked;
