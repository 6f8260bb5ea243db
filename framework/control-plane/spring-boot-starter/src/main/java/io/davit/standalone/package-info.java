/** Auto-configuration that runs an application's operators on its own API server. */
@NullMarked
package io.davit.standalone;

import org.jspecify.annotations.NullMarked;
