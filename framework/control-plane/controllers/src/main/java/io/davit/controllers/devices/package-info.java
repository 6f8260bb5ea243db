/** Creates ResourceClaims for pods, and releases those that are no longer in use. */
@NullMarked
package io.davit.controllers.devices;

import org.jspecify.annotations.NullMarked;
