/** How the standalone starter takes over the start of the server. */
@NullMarked
package io.davit.starter.launch;

import org.jspecify.annotations.NullMarked;
