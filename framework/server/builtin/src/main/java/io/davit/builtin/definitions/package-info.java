/** The CustomResourceDefinition kind. */
@NullMarked
package io.davit.builtin.definitions;

import org.jspecify.annotations.NullMarked;
