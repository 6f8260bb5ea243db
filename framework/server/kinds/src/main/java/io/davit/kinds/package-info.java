/** The description of a resource for the API layer: its names, scope, verbs, schema and strategy. */
@NullMarked
package io.davit.kinds;

import org.jspecify.annotations.NullMarked;
