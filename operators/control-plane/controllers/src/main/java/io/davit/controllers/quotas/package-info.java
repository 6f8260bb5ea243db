/** Counts what ResourceQuotas limit. */
@NullMarked
package io.davit.controllers.quotas;

import org.jspecify.annotations.NullMarked;
