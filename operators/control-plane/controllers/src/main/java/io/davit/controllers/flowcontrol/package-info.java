/** Tells what is wrong with the rules of API priority and fairness. */
@NullMarked
package io.davit.controllers.flowcontrol;

import org.jspecify.annotations.NullMarked;
