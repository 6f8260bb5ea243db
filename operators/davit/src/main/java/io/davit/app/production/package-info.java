/** Checks a cluster against the production checklist. */
@NullMarked
package io.davit.app.production;

import org.jspecify.annotations.NullMarked;
