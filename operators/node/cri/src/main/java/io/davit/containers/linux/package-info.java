/** What the agent needs from the operating system. */
@NullMarked
package io.davit.containers.linux;

import org.jspecify.annotations.NullMarked;
