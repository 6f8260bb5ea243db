/** Defaults, validation, and IP and port allocation for Services. */
@NullMarked
package io.davit.builtin.services;

import org.jspecify.annotations.NullMarked;
