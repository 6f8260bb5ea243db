/**
 * Building blocks for the defaults and validation of built-in kinds: field access with paths, shared checks, and
 * formatting for error messages.
 */
@NullMarked
package io.davit.builtin.rules;

import org.jspecify.annotations.NullMarked;
