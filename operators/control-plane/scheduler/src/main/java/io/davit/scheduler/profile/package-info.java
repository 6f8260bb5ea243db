/** How the pods of one scheduler name are given to nodes: by which plugins and extenders. */
@NullMarked
package io.davit.scheduler.profile;

import org.jspecify.annotations.NullMarked;
