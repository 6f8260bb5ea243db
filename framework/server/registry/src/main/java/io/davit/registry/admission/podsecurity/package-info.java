/** The checks of the Pod Security Standards. */
@NullMarked
package io.davit.registry.admission.podsecurity;

import org.jspecify.annotations.NullMarked;
