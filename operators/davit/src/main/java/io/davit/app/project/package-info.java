/** Generates operator projects from a template. */
@NullMarked
package io.davit.app.project;

import org.jspecify.annotations.NullMarked;
