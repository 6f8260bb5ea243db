/** Reads configuration files field by field, and reports every mistake with its place. */
@NullMarked
package io.davit.model.configuration;

import org.jspecify.annotations.NullMarked;
