/** Empties a namespace that is being deleted, and lets it go. */
@NullMarked
package io.davit.controllers.namespaces;

import org.jspecify.annotations.NullMarked;
