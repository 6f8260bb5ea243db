/** Carries out decisions on pods, at the API server. */
@NullMarked
package io.davit.scheduler.binding;

import org.jspecify.annotations.NullMarked;
