/** The write path, from a request body or patch to a stored revision. */
@NullMarked
package io.davit.registry.write;

import org.jspecify.annotations.NullMarked;
