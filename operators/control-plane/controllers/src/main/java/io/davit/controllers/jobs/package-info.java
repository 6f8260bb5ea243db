/** Deletes Jobs some time after they finished. */
@NullMarked
package io.davit.controllers.jobs;

import org.jspecify.annotations.NullMarked;
