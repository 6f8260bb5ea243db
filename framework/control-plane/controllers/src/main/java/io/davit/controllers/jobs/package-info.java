/** The TTL-after-finished controller for Jobs. */
@NullMarked
package io.davit.controllers.jobs;

import org.jspecify.annotations.NullMarked;
