/** The rules of requests for certificates. */
@NullMarked
package io.davit.builtin.certificates;

import org.jspecify.annotations.NullMarked;
