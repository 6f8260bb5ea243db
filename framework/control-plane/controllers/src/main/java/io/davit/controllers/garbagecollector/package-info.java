/** The garbage collector, which deletes objects whose owners no longer exist. */
@NullMarked
package io.davit.controllers.garbagecollector;

import org.jspecify.annotations.NullMarked;
