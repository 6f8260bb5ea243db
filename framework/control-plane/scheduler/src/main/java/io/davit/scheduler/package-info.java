/** The scheduler, which binds each new pod to the node that fits it best. */
@NullMarked
package io.davit.scheduler;

import org.jspecify.annotations.NullMarked;
