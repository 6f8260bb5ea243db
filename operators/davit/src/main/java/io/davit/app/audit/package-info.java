/** {@code davit audit}: checks a cluster against the production checklist. */
@NullMarked
package io.davit.app.audit;

import org.jspecify.annotations.NullMarked;
