/** Fault injection between an operator and the API server. */
@NullMarked
package io.davit.test.fault;

import org.jspecify.annotations.NullMarked;
