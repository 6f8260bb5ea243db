/** Parses and serializes JSON trees. */
@NullMarked
package io.davit.model.json;

import org.jspecify.annotations.NullMarked;
