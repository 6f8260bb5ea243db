/** The resource quota controller, which computes the usage of ResourceQuotas. */
@NullMarked
package io.davit.controllers.quotas;

import org.jspecify.annotations.NullMarked;
