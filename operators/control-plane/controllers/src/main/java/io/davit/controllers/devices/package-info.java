/** Makes ResourceClaims for pods, and releases those that no pod uses any more. */
@NullMarked
package io.davit.controllers.devices;

import org.jspecify.annotations.NullMarked;
