/** Keeps pods near each other or apart, and spreads them over zones and nodes. */
@NullMarked
package io.davit.scheduler.plugin.topology;

import org.jspecify.annotations.NullMarked;
