/** Metadata-only access to the objects of any resource, whether or not it has a Java class. */
@NullMarked
package io.davit.controllers.resources;

import org.jspecify.annotations.NullMarked;
