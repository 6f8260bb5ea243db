/** Scheduling profiles: the plugins and extenders of each scheduler name. */
@NullMarked
package io.davit.scheduler.profile;

import org.jspecify.annotations.NullMarked;
