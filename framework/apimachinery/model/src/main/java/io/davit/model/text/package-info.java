/** Texts that stand for a time, a duration, a URL, a mail address or a time zone: each has one reader, which agrees with Kubernetes'. */
@NullMarked
package io.davit.model.text;

import org.jspecify.annotations.NullMarked;
