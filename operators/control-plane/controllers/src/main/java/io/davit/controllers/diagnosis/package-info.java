/** Says why objects are not as they should be. */
@NullMarked
package io.davit.controllers.diagnosis;

import org.jspecify.annotations.NullMarked;
