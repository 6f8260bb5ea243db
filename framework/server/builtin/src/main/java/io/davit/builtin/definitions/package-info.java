/** The definitions of custom resources. */
@NullMarked
package io.davit.builtin.definitions;

import org.jspecify.annotations.NullMarked;
