/** Gives each new pod the node that fits it best. */
@NullMarked
package io.davit.scheduler;

import org.jspecify.annotations.NullMarked;
