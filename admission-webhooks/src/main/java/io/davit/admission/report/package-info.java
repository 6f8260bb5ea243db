/** Human-readable and machine-readable reports of a check. */
@NullMarked
package io.davit.admission.report;

import org.jspecify.annotations.NullMarked;
