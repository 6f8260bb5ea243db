/** The CustomResourceDefinition kind. */
@NullMarked
package io.davit.builtin.apiextensions;

import org.jspecify.annotations.NullMarked;
