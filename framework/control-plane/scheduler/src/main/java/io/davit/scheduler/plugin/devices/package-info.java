/** Dynamic resource allocation: allocates devices to the ResourceClaims of pods. */
@NullMarked
package io.davit.scheduler.plugin.devices;

import org.jspecify.annotations.NullMarked;
