/** Creates the objects that every cluster starts with. */
@NullMarked
package io.davit.registry.bootstrap;

import org.jspecify.annotations.NullMarked;
