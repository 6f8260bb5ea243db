/** The ResourceQuota admission plugin. */
@NullMarked
package io.davit.registry.admission.quota;

import org.jspecify.annotations.NullMarked;
