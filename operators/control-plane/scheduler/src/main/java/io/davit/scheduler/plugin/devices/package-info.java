/** Gives pods the devices that their ResourceClaims ask for. */
@NullMarked
package io.davit.scheduler.plugin.devices;

import org.jspecify.annotations.NullMarked;
