/** Parsers for timestamps, durations, URLs, email addresses and time zones that match those of Kubernetes, and text tables. */
@NullMarked
package io.davit.model.text;

import org.jspecify.annotations.NullMarked;
