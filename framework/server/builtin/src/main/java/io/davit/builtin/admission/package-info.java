/** Strategies for admission webhook configurations and admission policies. */
@NullMarked
package io.davit.builtin.admission;

import org.jspecify.annotations.NullMarked;
