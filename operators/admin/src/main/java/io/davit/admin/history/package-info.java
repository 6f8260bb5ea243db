/** Reads an object's change history from an API server that can serve past revisions. */
@NullMarked
package io.davit.admin.history;

import org.jspecify.annotations.NullMarked;
