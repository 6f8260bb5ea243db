/** Which images pods may run, as another server says. */
@NullMarked
package io.davit.registry.admission.image;

import org.jspecify.annotations.NullMarked;
