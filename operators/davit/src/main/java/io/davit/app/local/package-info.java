/** fabric8's HTTP client for a server in the same process. */
@NullMarked
package io.davit.app.local;

import org.jspecify.annotations.NullMarked;
