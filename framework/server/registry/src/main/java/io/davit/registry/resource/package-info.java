/** The catalog of resources, with their storage and served versions. */
@NullMarked
package io.davit.registry.resource;

import org.jspecify.annotations.NullMarked;
