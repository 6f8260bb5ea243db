/** The admission webhook service and its watchdog as applications, for any cluster. */
@NullMarked
package io.davit.admission.application;

import org.jspecify.annotations.NullMarked;
