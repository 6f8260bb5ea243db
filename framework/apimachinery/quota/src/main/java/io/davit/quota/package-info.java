/** What objects use of what ResourceQuotas limit. */
@NullMarked
package io.davit.quota;

import org.jspecify.annotations.NullMarked;
