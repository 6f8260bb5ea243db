/** {@code davit hpa}: explains and replays the decisions of a HorizontalPodAutoscaler. */
@NullMarked
package io.davit.app.hpa;

import org.jspecify.annotations.NullMarked;
