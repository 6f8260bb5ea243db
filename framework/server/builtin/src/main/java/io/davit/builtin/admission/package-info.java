/** The rules of webhooks and policies that take part in admission. */
@NullMarked
package io.davit.builtin.admission;

import org.jspecify.annotations.NullMarked;
