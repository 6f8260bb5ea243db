/** Reads configuration files field by field, and reports every error with its path. */
@NullMarked
package io.davit.model.configuration;

import org.jspecify.annotations.NullMarked;
