/** The exception that every part of a repository throws. */
@NullMarked
package io.davit.repository.error;

import org.jspecify.annotations.NullMarked;
