/** What defaults and validation of all built-in kinds are written with: fields with their paths, common rules, and values as messages show them. */
@NullMarked
package io.davit.builtin.rules;

import org.jspecify.annotations.NullMarked;
