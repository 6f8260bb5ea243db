/** Reports the status of API Priority and Fairness objects. */
@NullMarked
package io.davit.controllers.flowcontrol;

import org.jspecify.annotations.NullMarked;
